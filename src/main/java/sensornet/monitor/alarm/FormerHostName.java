package sensornet.monitor.alarm;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import sensornet.monitor.alarm.book.AlarmBook;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;

/**
 * Retires the old name of a renamed host. The entry is an ordinary retirement. Its extra field says that the host's sensors are still in
 * service, and that the retirement ends if a host with the old name returns.
 */
public final class FormerHostName {
    private static final String RENAMED_TO = "renamed-to";

    private FormerHostName() {
    }

    /** Returns the edits that retire the old name. A host that the owner had retired, such as a laptop, stays so under its new name. */
    public static List<Edit> retire(Logbook logbook, String former, String current) {
        List<Edit> edits = new ArrayList<>();
        if (logbook.get(AlarmBook.RETIRED, former).filter(retirement -> !isRename(retirement)).isPresent()) {
            edits.add(Edit.put(AlarmBook.RETIRED, current, Map.of(Edit.SUMMARY, "Retired host " + current, "running", "true")));
        }
        edits.add(Edit.put(AlarmBook.RETIRED, former,
                Map.of(Edit.SUMMARY, "Host " + former + " was renamed to " + current, RENAMED_TO, current)));
        return edits;
    }

    static boolean isRename(LogbookEvent retirement) {
        return !retirement.field(RENAMED_TO).isEmpty();
    }
}
