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
import sensornet.monitor.catalog.CatalogDesk;

/** The {@code instruct} command, which sets the "What to do" text that is appended to a sensor's alarms. */
public final class InstructCommand implements Subcommand {
    @Override
    public CommandSpec spec() {
        CommandSpec spec = DashArguments.allowedIn(CommandSpec.create().name("instruct"));
        spec.addPositional(AlarmCommand.parameter(0, "SENSOR", "A sensor's id or name, or a pattern with *, in quotes."));
        spec.addPositional(NameCommand.optional("TEXT", "Up to " + CatalogDesk.MAX_INSTRUCTION + " characters. The ntfy server and anyone"
                + " with dashboard access can read the text forever, so do not include secrets such as a door code."));
        spec.addOption(OptionSpec.builder("--undo").description("Remove the instructions.").build());
        PeerOptions.addTo(spec);
        spec.usageMessage().header("Sets instructions that are appended to a sensor's alarms and reminders for people to read.", "",
                "  java -jar peer.jar instruct 'Freezer*' 'Move the boxes to Freezer 3 in room 2.16.'", "");
        return spec;
    }

    @Override
    public int run(ParseResult line, PrintStream out, PrintStream err) throws UsageException, IOException {
        return AlarmCommand.change(line, "/instruct", new JsonWriter().beginObject().member("sensor", NameCommand.text(line, 0))
                .member("text", NameCommand.text(line, 1)).member("undo", line.hasMatchedOption("--undo")), out);
    }
}
