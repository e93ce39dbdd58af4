package sensornet.monitor.report;

import java.nio.file.Path;
import java.util.function.Predicate;
import sensornet.monitor.alarm.rule.SensorNames;
import sensornet.monitor.export.RecordView;
import sensornet.monitor.timeline.SensorTimeline;
import sensornet.replication.logbook.Logbook;

/**
 * The data from which a report is generated.
 *
 * @param directory the peer's data directory
 * @param firstSequence the first sequence number that has not expired
 * @param hasRetention whether old rows expire, because the group has {@code --keep-for}
 * @param now the current time in milliseconds since 1970
 * @param isCurrentAlarm see {@link sensornet.monitor.alarm.AlarmWatcher#isCurrent}
 */
public record ReportSource(String group, Path directory, RecordView record, long firstSequence, boolean hasRetention, Logbook logbook,
        SensorNames names, long now, Predicate<String> isCurrentAlarm) {
    /** Reads the sensors' past from the logbook. A rename can make two results differ, so use one for a whole report or summary. */
    public SensorTimeline readTimeline() {
        return SensorTimeline.of(logbook, now, record.catalog(), record.history(), record.heartbeat());
    }
}
