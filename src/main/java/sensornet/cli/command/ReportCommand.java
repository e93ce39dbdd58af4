package sensornet.cli.command;

import java.io.IOException;
import java.io.PrintStream;
import java.time.YearMonth;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.UsageException;
import sensornet.http.ExportRoutes;
import sensornet.monitor.export.RequestRefused;
import sensornet.monitor.report.ReportRequest;
import sensornet.monitor.report.SensorReport;

/** The {@code report} command, which writes each sensor's daily values, excursions and gaps as printable HTML or as CSV. */
public final class ReportCommand implements Subcommand {
    private static final List<String> FORMATS = List.of("html", "csv");

    @Override
    public CommandSpec spec() {
        CommandSpec spec = CommandSpec.create().name("report");
        Download.addSelection(spec);
        Download.addText(spec, "--month", "YYYY-MM", "The month to report on. Default: last month.");
        Download.addText(spec, "--from", "T", "Instead of --month: the start, such as 2026-11-01, 2026-11-01T08:00, or 7d (ago).");
        Download.addText(spec, "--to", "T", "The end (exclusive), in the same format as --from. Default: now.");
        Download.addText(spec, "--unit", "C|F", "The temperature unit of the HTML report. Default: the group's unit.");
        Download.addFlag(spec, "--full-hash",
                "Read the whole history, even if it is long, so that the report has the same hash as 'peer verify'.");
        Download.addOutput(spec, FORMATS);
        spec.usageMessage().header("Writes a printable report: each sensor's chart, daily values, excursions and gaps.", "",
                        "  java -jar peer.jar report --month 2026-11 --output november.html", "")
                .footer("", "The report uses the limits that applied at the time. For a PDF, open the file in a browser and print it.",
                        "Exit codes: 0 done, 1 no peer answers or the answer is incomplete, 2 bad usage.");
        return spec;
    }

    @Override
    public int run(ParseResult line, PrintStream out, PrintStream err) throws UsageException, IOException {
        Download download = new Download(line, ReportRequest.OPTIONS, FORMATS);
        ReportRequest request;
        try {
            request = ReportRequest.of(download.options(), System.currentTimeMillis());
        } catch (RequestRefused e) {
            throw new UsageException(e.getMessage());
        }
        String beginning = download.run(ExportRoutes.REPORT, out);
        boolean hasPeriod = line.hasMatchedOption("--month") || line.hasMatchedOption("--from");
        if (!hasPeriod && SensorReport.isEmpty(beginning)) { // A new group has no readings from last month.
            err.println("This report covers last month, which has no readings. For this month so far, add --month "
                    + YearMonth.now(request.zone()) + ".");
        }
        return OK;
    }
}
