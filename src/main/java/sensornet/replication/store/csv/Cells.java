package sensornet.replication.store.csv;

import java.util.List;
import sensornet.replication.csvfile.CsvHeader;
import sensornet.replication.csvfile.CsvRow;
import sensornet.replication.store.disk.Bytes;

/** Copies CSV rows, one at a time, from a file with a given header into one with other further columns. */
public final class Cells {
    private static final int COMMON = CsvHeader.COMMON.size();
    private final int fields;
    private final CsvRow row = new CsvRow();
    private byte[] buf;

    public Cells(List<String> further) {
        this.fields = COMMON + further.size();
    }

    /** Takes the row {@code bytes[start..end)}. False if it has another number of cells than the header. */
    public boolean split(byte[] bytes, int start, int end) {
        buf = bytes;
        return row.read(bytes, start, end).fields() == fields;
    }

    /** Whether the row has no value in that further column. */
    public boolean isEmpty(int column) {
        return row.from(COMMON + column) == row.to(COMMON + column);
    }

    /**
     * Writes the row with other further columns.
     *
     * @param sources for each of them its number here, -1 if it is empty
     */
    public void put(Bytes out, int[] sources, int count) {
        out.put(buf, row.from(0), row.to(COMMON - 1));
        for (int i = 0; i < count; i++) {
            out.put(',');
            if (sources[i] >= 0) {
                int cell = COMMON + sources[i];
                out.put(buf, row.from(cell), row.to(cell));
            }
        }
        out.put('\n');
    }
}
