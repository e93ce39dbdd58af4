package sensornet.replication.store.csv;

import java.util.List;
import sensornet.replication.csvfile.CsvHeader;
import sensornet.replication.store.disk.Bytes;
import sensornet.replication.store.disk.BytesKey;
import sensornet.replication.store.journal.Row;
import sensornet.replication.store.journal.SensorColumns;

/** Rows that wait to be written to one file. All of them have the same number of columns. */
final class PendingRows {
    private final BytesKey sensor;
    private final byte[] suffix;
    private final String file;
    private Bytes text = new Bytes(256);
    /** Null until the sensor has any. */
    private SensorColumns columns;
    private int width;

    /** @param suffix of the file's name; compared by reference */
    PendingRows(BytesKey sensor, byte[] suffix, String file, SensorColumns columns) {
        this.sensor = sensor;
        this.suffix = suffix;
        this.file = file;
        this.columns = columns;
        this.width = columns == null ? 0 : columns.size();
    }

    boolean isOf(Row row, byte[] wanted) {
        return suffix == wanted && sensor.is(row.buf(), row.idFrom(), row.idTo());
    }

    String file() {
        return file;
    }

    Bytes text() {
        return text;
    }

    /** How many further columns the rows have. */
    int width() {
        return width;
    }

    /** The first line of a file that begins with these rows. */
    Bytes header() {
        return Bytes.of(CsvHeader.line(columns == null ? List.of() : columns.names(width)));
    }

    /** Returns by how many bytes the text has grown. */
    int add(long seq, Row row, Columns all) {
        int before = text.size;
        if (isNarrow(row)) {
            row.write(text, seq);
        } else {
            addWide(seq, row, all);
        }
        return text.size - before;
    }

    /** Whether the row needs only the six columns that every file has. */
    private boolean isNarrow(Row row) {
        return columns == null && row.payload().further() == 0;
    }

    private void addWide(long seq, Row row, Columns all) {
        if (columns == null) {
            columns = all.learn(seq, row);
        }
        widen();
        int before = text.size;
        int without = row.write(text, seq, columns);
        if (without > 0 && !columns.isFull()) {
            text.size = before;
            all.learn(seq, row);
            widen();
            without = row.write(text, seq, columns);
        }
        if (without > 0 && suffix == CsvFiles.SUFFIX_BYTES) {
            all.leaveOut(row, without);
        }
    }

    /** Gives the rows all columns that the sensor has by now. */
    void widen() {
        int more = columns.size() - width;
        if (more > 0 && !text.isEmpty()) {
            Bytes wider = new Bytes(text.size + text.size / 4);
            WidthChange.change(text.buf, text.size, more, wider);
            text = wider;
        }
        width = columns.size();
    }
}
