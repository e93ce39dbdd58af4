package sensornet.store.csv;

import java.util.List;
import sensornet.payload.Scan;
import sensornet.store.file.Bytes;

/** The cells of one CSV row at a time, in a file with a given header. No cell is ever quoted. */
public final class Cells {
    /** The columns that every file has. */
    private static final int SIX = 6;
    /** The further columns of the file. */
    final List<String> further;
    private byte[] buf;
    private int from;
    /** Where each cell starts, and behind them where a next one would. */
    private final int[] starts;

    public Cells(List<String> further) {
        this.further = further;
        this.starts = new int[SIX + further.size() + 1];
    }

    /** Takes the row {@code bytes[start..end)}. False if it has another number of cells than the header. */
    public boolean split(byte[] bytes, int start, int end) {
        buf = bytes;
        from = start;
        int cell = 0;
        for (int next = start; next <= end && cell < starts.length - 1; cell++) {
            starts[cell] = next;
            next = Scan.indexOf(bytes, next, end, (byte) ',') + 1;
            starts[cell + 1] = next;
        }
        return cell == starts.length - 1 && starts[cell] == end + 1;
    }

    /** Whether the row has no value in that further column. */
    public boolean isEmpty(int column) {
        return starts[SIX + column] == starts[SIX + column + 1] - 1;
    }

    /**
     * Writes the row with other further columns.
     *
     * @param sources for each of them its number here, -1 if it is empty
     */
    public void put(Bytes out, int[] sources, int count) {
        out.put(buf, from, starts[SIX] - 1);
        for (int i = 0; i < count; i++) {
            out.put(',');
            if (sources[i] >= 0) {
                int cell = SIX + sources[i];
                out.put(buf, starts[cell], starts[cell + 1] - 1);
            }
        }
        out.put('\n');
    }
}
