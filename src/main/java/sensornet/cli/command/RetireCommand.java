package sensornet.cli.command;

import java.io.IOException;
import java.io.PrintStream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import sensornet.cli.ChangeOptions;
import sensornet.cli.Subcommand;
import sensornet.cli.UsageException;
import sensornet.json.JsonWriter;

/** {@code retire}: the group stops missing a host. */
public final class RetireCommand implements Subcommand {
    @Override
    public CommandSpec spec() {
        CommandSpec spec = CommandSpec.create().name("retire");
        spec.addPositional(AlarmCommand.parameter(0, "HOST", "A peer's id, or a pattern with *."));
        spec.addOption(OptionSpec.builder("--undo").description("Miss it again when it is gone.").build());
        ChangeOptions.addTo(spec);
        spec.usageMessage().header("Stops missing a host: its alarms end, and it may come and go.", "",
                "  java -jar peer.jar retire laptop", "");
        return spec;
    }

    @Override
    public int run(ParseResult line, PrintStream out, PrintStream err) throws UsageException, IOException {
        return AlarmCommand.change(line, "/retire", new JsonWriter().beginObject().member("host", line.matchedPositionalValue(0, ""))
                .member("undo", line.hasMatchedOption("--undo")), out);
    }
}
