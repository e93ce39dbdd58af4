package sensornet.report;

import java.nio.file.Path;
import sensornet.alarm.SensorNames;
import sensornet.export.table.RecordView;
import sensornet.logbook.Logbook;

/**
 * The data from which a report is generated.
 *
 * @param directory the peer's data directory
 * @param firstSequence the first sequence number that has not expired
 * @param now the current time in milliseconds since 1970
 */
public record ReportSource(String group, Path directory, RecordView record, long firstSequence, Logbook logbook, SensorNames names,
        long now) {
}
