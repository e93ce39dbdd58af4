package sensornet.monitor.report;

import static sensornet.monitor.report.ReportText.html;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import sensornet.domain.choice.ProbeClaim;
import sensornet.domain.choice.ProbeIds;
import sensornet.domain.series.ValidityPeriod;

/** Lists the serial numbers of the probes used in the period, so that an auditor can find their calibration certificates. */
record ProbeSerials(ProbeIds probes, ReportPeriod period) {
    /** Reads the logbook's file, since a probe that was replaced later still belongs in the report. */
    static ProbeSerials of(ReportSource source, ReportPeriod period) {
        List<ValidityPeriod> claims = ValidityPeriod.all(source.logbook(), Set.of(ProbeClaim.KIND), source.now());
        return new ProbeSerials(new ProbeIds(claims.stream().map(ValidityPeriod::put).toList()), period);
    }

    /** Returns an HTML paragraph for each id whose probe has a serial number. */
    String paragraphs(List<String> ids) {
        return ids.stream().map(this::paragraph).collect(Collectors.joining());
    }

    private String paragraph(String id) {
        List<String> serials = new ArrayList<>();
        for (ProbeClaim claim : probes.succession(id)) {
            if (claim.since() <= period.from()) {
                serials.clear(); // The earlier probes had been replaced by the start of the period.
                serials.add(claim.serial());
            } else if (claim.since() < period.to()) {
                serials.add(claim.serial() + " (from " + period.moment(claim.since()) + ")");
            }
        }
        return serials.isEmpty() ? "" : "<p>Serial number of " + html(id) + ": " + html(String.join(", then ", serials)) + ".</p>\n";
    }
}
