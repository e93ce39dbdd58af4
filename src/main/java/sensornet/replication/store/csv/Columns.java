package sensornet.replication.store.csv;

import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.model.payload.Payload;
import sensornet.model.payload.QuantityNames;
import sensornet.replication.csvfile.CsvName;
import sensornet.replication.store.disk.BytesKey;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.journal.Row;
import sensornet.replication.store.journal.SensorColumns;

/**
 * The further columns of all sensors that have any. They depend only on the rows that the files have, so they are the same at
 * every peer. Memory: a little for each column, and each name once.
 */
public final class Columns {
    private static final Logger LOG = LoggerFactory.getLogger(Columns.class);
    private final Disk disk;
    private final Map<BytesKey, SensorColumns> bySensor = new HashMap<>();
    private final Map<BytesKey, BytesKey> names = new HashMap<>();
    private final BytesKey probe = new BytesKey();
    private long leftOut;

    /** @param disk for messages */
    Columns(Disk disk) {
        this.disk = disk;
    }

    /** The columns of the row's sensor; null if it has never had any. */
    SensorColumns of(Row row) {
        return bySensor.isEmpty() ? null : bySensor.get(probe.set(row.buf(), row.idFrom(), row.idTo()));
    }

    /** The columns of the sensor to which that file belongs; none if it has never had any. */
    SensorColumns of(String file) {
        SensorColumns found = bySensor.get(BytesKey.of(CsvName.sensor(file)));
        return found != null ? found : new SensorColumns();
    }

    /** Adds a column for each quantity of the row that has none yet, as far as there is room. */
    SensorColumns learn(long seq, Row row) {
        SensorColumns columns = of(row);
        if (columns == null) {
            columns = new SensorColumns();
            bySensor.put(probe.set(row.buf(), row.idFrom(), row.idTo()).copy(), columns);
        }
        Payload payload = row.payload();
        int column = -1;
        for (int i = 0; i < payload.further(); i++) {
            column = columns.indexOf(payload, i, column + 1);
            if (column < 0 && !columns.isFull()) {
                column = columns.size();
                columns.add(shared(probe.set(payload.buf(), payload.nameFrom(i), payload.nameTo(i))), seq);
            }
        }
        return columns;
    }

    /** The one copy of that name. */
    public BytesKey shared(BytesKey name) {
        BytesKey found = names.get(name);
        if (found == null) {
            found = name.copy();
            names.put(found, found);
        }
        return found;
    }

    /** The sensor to which that file belongs has these columns from now on. */
    void replace(String file, SensorColumns columns) {
        BytesKey sensor = BytesKey.of(CsvName.sensor(file));
        if (columns.size() == 0) {
            bySensor.remove(sensor);
        } else {
            bySensor.put(sensor, columns);
        }
    }

    /** Counts values of a row for which there was no column left. They are in the journal only. */
    void leaveOut(Row row, int values) {
        leftOut += values;
        if (of(row).isFirstLeftOut()) {
            LOG.warn("{}: sensor {} has sent more quantities than the {} columns that a CSV file can have; values of the others "
                    + "are in the journal only", disk, row.sensor(), QuantityNames.MOST_COLUMNS);
        }
    }

    /** How many values were left out. */
    public long leftOut() {
        return leftOut;
    }

    /** Forgets the columns that were added after that row. */
    public void cut(long to) {
        bySensor.values().forEach(columns -> columns.cut(to));
    }
}
