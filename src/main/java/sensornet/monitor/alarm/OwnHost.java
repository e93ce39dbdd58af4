package sensornet.monitor.alarm;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import sensornet.monitor.alarm.book.AlarmBook;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Spans;
import sensornet.replication.logbook.Edit;

/** Writes into the logbook what only this host knows: whether the group should expect it to stay, and whether its disk is filling up. */
public final class OwnHost {
    private static final long CHECK_INTERVAL_MS = 15_000;
    /** How long a peer needs after startup to learn how fast its disk fills. Until then, a warning from before the restart is kept. */
    private static final long LEARNING_MS = 5 * Spans.MINUTE;

    final boolean keepsData;
    private final boolean isPermanent;
    private final Supplier<String> diskWarning;
    private long started = Now.LONG_AGO;
    private boolean hasWarned;

    /** @param diskWarning supplies the warning text, or null while the disk has enough space; must not block */
    public OwnHost(boolean keepsData, boolean isPermanent, Supplier<String> diskWarning) {
        this.keepsData = keepsData;
        this.isPermanent = isPermanent;
        this.diskWarning = diskWarning;
    }

    List<Edit> edits(String self, AlarmBook book, Now now) {
        started = started == Now.LONG_AGO ? now.steady() : started;
        List<Edit> edits = new ArrayList<>();
        if (isPermanent != book.permanent.has(self)) {
            edits.add(isPermanent ? book.permanent.put(self,
                    Map.of(Edit.SUMMARY, "Host " + self + " keeps its data, and raises an alarm if it goes missing"))
                    : book.permanent.remove(self, "Host " + self + " runs without --keep-data now"));
        }
        if (book.retired.has(self) && FormerHostName.isRename(book.retired.get(self).event())) {
            // The rename was taken back, or the "renamed" host was a copy of this one.
            edits.add(book.retired.remove(self, "Host " + self + " runs under that name again, and is no longer retired"));
        }
        String warning = diskWarning.get();
        hasWarned |= warning != null;
        if (warning != null && !book.disks.has(self)) {
            edits.add(book.disks.put(self, Map.of("warning", warning, Edit.SUMMARY, "On host " + self + ", " + warning)));
        } else if (warning == null && book.disks.has(self) && (hasWarned || now.steady() - started >= LEARNING_MS)) {
            edits.add(book.disks.remove(self, "The disk of host " + self + " has room again"));
        }
        return edits;
    }

    /** Returns the steady time at which to call {@link #edits} again. */
    long nextCheckAt(Now now) {
        return now.steady() + CHECK_INTERVAL_MS;
    }
}
