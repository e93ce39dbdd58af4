package sensornet.replication.store.journal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import sensornet.model.payload.Payload;
import sensornet.replication.csvfile.CsvHeader;
import sensornet.replication.store.disk.BytesKey;

/** The further quantities of one sensor, which are columns of its CSV file, in the order in which they first came. */
public final class SensorColumns {
    private BytesKey[] names = {};
    /** The sequence number of the row with which each one came; these ascend. */
    private long[] since = {};
    private int size;
    private boolean leftOut;

    /** The columns that a file's header names. */
    public static SensorColumns named(List<String> names) {
        SensorColumns columns = new SensorColumns();
        names.forEach(name -> columns.add(BytesKey.of(name), 0));
        return columns;
    }

    public int size() {
        return size;
    }

    /** Whether there is no column for a further name. */
    public boolean isFull() {
        return size == CsvHeader.MOST_FURTHER;
    }

    /** Adds a column. There must be room. */
    public void add(BytesKey name, long seq) {
        if (size == names.length) {
            names = Arrays.copyOf(names, Math.min(CsvHeader.MOST_FURTHER, size + 4 + size / 2));
            since = Arrays.copyOf(since, names.length);
        }
        names[size] = name;
        since[size++] = seq;
    }

    /** The column of that quantity of the payload, -1 if it has none. Checks the column {@code likely} first. */
    public int indexOf(Payload payload, int quantity, int likely) {
        byte[] buf = payload.buf();
        int from = payload.nameFrom(quantity);
        int to = payload.nameTo(quantity);
        if (likely < size && names[likely].is(buf, from, to)) {
            return likely;
        }
        for (int i = 0; i < size; i++) {
            if (names[i].is(buf, from, to)) {
                return i;
            }
        }
        return -1;
    }

    /** How many columns there were when the row with that number was written. */
    public int sizeAt(long seq) {
        int n = size;
        while (n > 0 && since[n - 1] > seq) {
            n--;
        }
        return n;
    }

    /** For each column the row with which it came. */
    public long[] since() {
        return Arrays.copyOf(since, size);
    }

    /** Removes the columns that came after that row. */
    public void cut(long to) {
        size = sizeAt(to);
    }

    /** Whether this is called for the first time. */
    public boolean isFirstLeftOut() {
        boolean first = !leftOut;
        leftOut = true;
        return first;
    }

    /** The names of the first {@code count} columns. */
    public List<String> names(int count) {
        List<String> texts = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            texts.add(names[i].toString());
        }
        return texts;
    }
}
