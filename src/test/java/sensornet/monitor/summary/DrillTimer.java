package sensornet.monitor.summary;

import sensornet.monitor.alarm.rule.Now;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.Roster;

/** The {@link SummaryTimer} of a group without summaries, for tests on virtual time. As on its thread, it steps only when it has to. */
public final class DrillTimer implements Logbook.Listener {
    private final SummaryTimer timer;
    private long dueAt;

    public DrillTimer(DrillBook book) {
        timer = new SummaryTimer(book.logbook(), book, (schedule, day) -> new SummaryText("Summary", "text"));
        book.logbook().addListener(this);
    }

    @Override
    public void onEvent(LogbookEvent event) {
        dueAt = SummaryTimer.dependsOn(event.kind()) ? 0 : dueAt;
    }

    @Override
    public void onRoster(Roster roster) {
        dueAt = 0;
    }

    /** On the steady clock. */
    public long dueAt() {
        return dueAt;
    }

    public void run(Now now) {
        if (dueAt <= now.steady()) {
            long waitMs = timer.step(now);
            dueAt = waitMs == Long.MAX_VALUE ? waitMs : now.steady() + waitMs;
        }
    }
}
