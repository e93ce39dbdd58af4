package sensornet.report;

import java.nio.file.Path;
import sensornet.alarm.SensorNames;
import sensornet.export.table.RecordView;
import sensornet.logbook.Logbook;

/**
 * What a report is made from.
 *
 * @param directory of the peer's data
 * @param firstSequence the first number that has not expired
 * @param now milliseconds since 1970
 */
public record ReportSource(String group, Path directory, RecordView record, long firstSequence, Logbook logbook, SensorNames names,
        long now) {
}
