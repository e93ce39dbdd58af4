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

/** The {@code retire} command, which stops the group from reporting a host as missing, or from monitoring a sensor. */
public final class RetireCommand implements Subcommand {
    @Override
    public CommandSpec spec() {
        CommandSpec spec = CommandSpec.create().name("retire");
        spec.addPositional(AlarmCommand.parameter(0, "HOST|SENSOR",
                "What to retire: a host (peer id, or a pattern with *), a sensor (name or id),"
                        + " or a channel that was lost along with a host's data."));
        spec.addOption(OptionSpec.builder("--undo")
                .description("Monitor the host again, or restore the sensor's rules.").build());
        PeerOptions.addTo(spec);
        spec.usageMessage().header("Takes a host or sensor out of service, and stops its alarms.", "",
                "  java -jar peer.jar retire laptop", "      this host no longer raises an alarm when it is missing",
                "  java -jar peer.jar retire 'Freezer 4'", "      hides this sensor and removes its rules; its readings stay", "");
        return spec;
    }

    @Override
    public int run(ParseResult line, PrintStream out, PrintStream err) throws UsageException, IOException {
        return AlarmCommand.change(line, "/retire", new JsonWriter().beginObject().member("host", NameCommand.text(line, 0))
                .member("undo", line.hasMatchedOption("--undo")), out);
    }
}
