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

/** The {@code hide} command, which hides sensors and optionally stops recording them. */
public final class HideCommand implements Subcommand {
    @Override
    public CommandSpec spec() {
        CommandSpec spec = DashArguments.allowedIn(CommandSpec.create().name("hide"));
        spec.addPositional(AlarmCommand.parameter(0, "PATTERN", "A sensor's id or name, or a pattern with *, in quotes."));
        spec.addOption(OptionSpec.builder("--stop-recording")
                .description("Also stop recording these sensors. New readings are rejected and counted.").build());
        spec.addOption(OptionSpec.builder("--undo").description("Show and record the sensors again.").build());
        PeerOptions.addTo(spec);
        spec.usageMessage().header("Hides sensors from the dashboard, exports and Home Assistant. Rule patterns skip them.", "",
                "  java -jar peer.jar hide 'test-*'", "      their readings stay in the history",
                "  java -jar peer.jar hide 'Toyota-*' --stop-recording", "      stops recording the neighbours' tyre sensors", "");
        return spec;
    }

    @Override
    public int run(ParseResult line, PrintStream out, PrintStream err) throws UsageException, IOException {
        return AlarmCommand.change(line, "/hide", new JsonWriter().beginObject().member("pattern", NameCommand.text(line, 0))
                .member("stop_recording", line.hasMatchedOption("--stop-recording")).member("undo", line.hasMatchedOption("--undo")), out);
    }
}
