package sensornet.cli.command;

import java.io.IOException;
import java.io.PrintStream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import sensornet.base.json.JsonWriter;
import sensornet.cli.common.PeerOptions;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.UsageException;

/** The {@code place} command, which sets the location of sensors. */
public final class PlaceCommand implements Subcommand {
    @Override
    public CommandSpec spec() {
        CommandSpec spec = DashArguments.allowedIn(CommandSpec.create().name("place"));
        spec.addPositional(AlarmCommand.parameter(0, "PATTERN", "A sensor's id or name, or a pattern with *, in quotes."));
        spec.addPositional(NameCommand.optional("PLACE", "A location, such as a room, a deck or a greenhouse."));
        spec.addOption(OptionSpec.builder("--undo").description("Remove the sensors from that place.").build());
        PeerOptions.addTo(spec);
        spec.usageMessage().header("Sets the location of sensors. The dashboard groups them by place.", "",
                "  java -jar peer.jar place 'Freezer*' 'Room 2.14'", "");
        return spec;
    }

    @Override
    public int run(ParseResult line, PrintStream out, PrintStream err) throws UsageException, IOException {
        return AlarmCommand.change(line, "/place", new JsonWriter().beginObject().member("pattern", NameCommand.text(line, 0))
                .member("place", NameCommand.text(line, 1)).member("undo", line.hasMatchedOption("--undo")), out);
    }
}
