package sensornet.cli.command;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.UsageException;
import sensornet.http.ExportRoutes;
import sensornet.monitor.export.ExportRequest;
import sensornet.monitor.export.RequestRefused;

/** The {@code export} command, which writes the readings as one table for a spreadsheet. */
public final class ExportCommand implements Subcommand {
    private static final List<String> FORMATS = List.of("csv", "xlsx");

    @Override
    public CommandSpec spec() {
        CommandSpec spec = CommandSpec.create().name("export");
        Download.addSelection(spec);
        Download.addText(spec, "--from", "T", "The start, such as 2026-11-01, 2026-11-01T08:00, or 7d (ago). Default: the first reading.");
        Download.addText(spec, "--to", "T", "The end (exclusive), in the same format as --from. Default: up to the last reading.");
        Download.addText(spec, "--every", "D",
                "One row per clock-aligned interval, such as 15m, 1h or 1d. Default: the individual readings.");
        spec.addOption(OptionSpec.builder("--stat").type(List.class).auxiliaryTypes(String.class).paramLabel("mean,min,max")
                .description("With --every: one or more of mean (of the readings), time-mean (weighted by time, as in the report), min,"
                        + " max and count. Default: mean.").build());
        Download.addText(spec, "--unit", "C|F", "The temperature unit. Default: C.");
        Download.addOutput(spec, FORMATS);
        spec.usageMessage().header("Exports the readings as one table: the time, and a column for each sensor and quantity.", "",
                        "  java -jar peer.jar export --from 2026-11-01 --every 1h --stat mean,min,max --output hours.xlsx", "")
                .footer("", "Exit codes: 0 done, 1 no peer answers or the answer is incomplete, 2 bad usage or too large for Excel.");
        return spec;
    }

    @Override
    public int run(ParseResult line, PrintStream out, PrintStream err) throws UsageException, IOException {
        Download download = new Download(line, ExportRequest.OPTIONS, FORMATS);
        try {
            if (ExportRequest.of(download.options()).isXlsx() && !download.isToFile() && System.console() != null) {
                throw new UsageException("--format xlsx cannot be written to a terminal: add --output FILE");
            }
        } catch (RequestRefused e) {
            throw new UsageException(e.getMessage());
        }
        download.run(ExportRoutes.EXPORT, out);
        return OK;
    }
}
