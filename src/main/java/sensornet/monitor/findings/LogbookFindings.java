package sensornet.monitor.findings;

import java.util.ArrayList;
import java.util.List;
import sensornet.domain.health.Finding;
import sensornet.replication.logbook.LogbookShare;
import sensornet.replication.logbook.LogbookState;

/** Warns when a part of the logbook is over 80 % full. Hosts with the same events produce identical findings. */
public final class LogbookFindings {
    private static final int NEARLY_FULL_PERCENT = 80;

    private LogbookFindings() {
    }

    public static List<Finding> of(LogbookState state) {
        List<Finding> found = new ArrayList<>();
        for (LogbookShare share : LogbookShare.values()) {
            if (state.bytes(share) * 100 > share.limit() * NEARLY_FULL_PERCENT) {
                boolean endangersAlarms = share == LogbookShare.ALARMS || share == LogbookShare.STARTS;
                found.add(new Finding("logbook_full", endangersAlarms ? Finding.Severity.TROUBLE : Finding.Severity.ADVICE, share.content(),
                        "the logbook has used more than " + NEARLY_FULL_PERCENT + " % of its room for " + share.content(), share.remedy())
                        .meaning(endangersAlarms ? "there may soon be no room for new alarms"
                                : "there may soon be no room for more " + share.content()));
            }
        }
        return found;
    }
}
