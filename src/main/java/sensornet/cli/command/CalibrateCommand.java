package sensornet.cli.command;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import sensornet.base.json.JsonWriter;
import sensornet.cli.common.PathText;
import sensornet.cli.common.PeerOptions;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.UsageException;

/** The {@code calibrate} command, which sets or shows a probe's offset, certificate and next calibration date. */
public final class CalibrateCommand implements Subcommand {
    @Override
    public CommandSpec spec() {
        CommandSpec spec = DashArguments.allowedIn(CommandSpec.create().name("calibrate"));
        spec.addPositional(AlarmCommand.parameter(0, "SENSOR", "The sensor's id or name. Without an option, its calibration is shown."));
        spec.addOption(option("--offset", "N", "The offset to add to new temperatures, such as -0.4 or -0.7F."
                + " Replaces any earlier offset."));
        spec.addOption(option("--due", "DATE", "The day of the next calibration, such as 2027-03-01."));
        spec.addOption(option("--certificate", "TEXT", "The certificate's number, shown in charts and reports."));
        spec.addOption(OptionSpec.builder("--undo").description("Remove the calibration.").build());
        PeerOptions.addTo(spec);
        spec.usageMessage().header("Corrects a sensor's new temperatures, and records its calibration certificate.", "",
                "  java -jar peer.jar calibrate 'Freezer 1' --offset -0.4 --due 2027-03-01", "");
        return spec;
    }

    private static OptionSpec option(String name, String label, String description) {
        return OptionSpec.builder(name).type(String.class).paramLabel(label).description(description).build();
    }

    @Override
    public int run(ParseResult line, PrintStream out, PrintStream err) throws UsageException, IOException {
        JsonWriter request = new JsonWriter().beginObject().member("sensor", NameCommand.text(line, 0))
                .member("undo", line.hasMatchedOption("--undo"));
        for (String part : List.of("offset", "due", "certificate")) {
            String text = line.matchedOptionValue("--" + part, null);
            if (text != null) {
                PathText.checkLetters("--" + part, text);
                request.member(part, text);
            }
        }
        return AlarmCommand.change(line, "/calibrate", request, out);
    }
}
