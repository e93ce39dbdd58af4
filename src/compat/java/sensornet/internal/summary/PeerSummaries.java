package sensornet.internal.summary;

import java.util.function.Supplier;
import sensornet.internal.health.FindingList;
import sensornet.logbook.Logbook;
import sensornet.notify.Notifier;
import sensornet.report.ReportSource;
import sensornet.summary.Summaries;

/** @deprecated as in release 0.5.0, whose {@link sensornet.http.PeerPages} names it; now {@link Summaries} */
@Deprecated
public final class PeerSummaries extends Summaries {
    public PeerSummaries(Logbook logbook, Supplier<ReportSource> record, Supplier<FindingList> findings, Notifier notifier) {
        super(logbook, record, findings, notifier);
    }
}
