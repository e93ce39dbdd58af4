package sensornet.replication.store.journal;

import java.nio.charset.StandardCharsets;
import sensornet.model.payload.Digits;
import sensornet.model.payload.Payload;
import sensornet.model.payload.Scan;
import sensornet.model.payload.Times;
import sensornet.replication.csvfile.CsvHeader;
import sensornet.replication.store.disk.Bytes;

/**
 * A payload as a row of a CSV file. Fields never contain anything that CSV would have to quote, so this class writes the
 * same bytes as opencsv.
 */
public final class Row {
    /** Always copying so many bytes is quicker than copying a varying number. What follows a shorter cell overwrites the surplus. */
    private static final int SHORT_CELL = 3 * Long.BYTES;

    private final Payload payload = new Payload();
    /** For each further column the number of its quantity in the payload, from 1 on. All are 0 between two calls. */
    private final int[] cells = new int[CsvHeader.MOST_FURTHER];
    private final SequenceText sequence = new SequenceText();
    private boolean isReading;

    /** Reads the payload that begins at {@code from}, and returns its end. Never throws; {@link #isReading} says whether it is one. */
    public int read(byte[] bytes, int from, int to) {
        int end = payload.read(bytes, from, to);
        isReading = end == to || end >= 0 && bytes[end] == Payload.SEPARATOR;
        return isReading ? end : Scan.indexOf(bytes, from, to, Payload.SEPARATOR);
    }

    /** Instead of {@link #read}, for a payload that was checked before: see {@link Payload#loadLayout}. */
    public int load(byte[] bytes, int payloadFrom, byte[] layout, int from) {
        isReading = true;
        return payload.loadLayout(bytes, payloadFrom, layout, from);
    }

    /** If not, nothing else can be asked. */
    public boolean isReading() {
        return isReading;
    }

    public Payload payload() {
        return payload;
    }

    public byte[] buf() {
        return payload.buf();
    }

    public int idFrom() {
        return payload.from(Payload.SENSOR);
    }

    public int idTo() {
        return payload.to(Payload.SENSOR);
    }

    /** A hash of the sensor id, of so many bits. */
    public int slot(int bits) {
        return Scan.slotOfId(buf(), idFrom() - "DATA|".length(), idTo(), bits);
    }

    /** In milliseconds since 1970. */
    public long time() {
        return Times.millis(payload.buf(), payload.from(Payload.TIME), payload.to(Payload.TIME));
    }

    public String sensor() {
        return field(Payload.SENSOR);
    }

    private String field(int field) {
        int from = payload.from(field);
        return new String(payload.buf(), from, payload.to(field) - from, StandardCharsets.ISO_8859_1);
    }

    /**
     * Writes the row as a line of a file that has further columns.
     *
     * @return how many quantities were left out because the file has no column for them
     */
    public int write(Bytes out, long seq, SensorColumns columns) {
        write(out, seq);
        int column = -1;
        int without = 0;
        for (int i = 0; i < payload.further(); i++) {
            column = columns.indexOf(payload, i, column + 1);
            if (column >= 0) {
                cells[column] = i + 1;
            } else {
                without++;
            }
        }
        out.size--;
        for (int i = 0; i < columns.size(); i++) {
            out.put(',');
            if (cells[i] > 0) {
                out.put(payload.buf(), payload.valueFrom(cells[i] - 1), payload.valueTo(cells[i] - 1));
                cells[i] = 0;
            }
        }
        out.put('\n');
        return without;
    }

    /**
     * Writes the row as a line of a file that has only the six columns, with its newline. It makes room once: with a check for each field,
     * Java took several times as long to compile this, in the middle of the first flood.
     */
    public void write(Bytes out, long seq) {
        byte[] buf = payload.buf();
        int id = payload.from(Payload.SENSOR);
        int time = payload.from(Payload.TIME);
        int values = payload.from(Payload.TEMPERATURE);
        int end = payload.to(Payload.PRESSURE);
        out.room(Digits.MAX_LENGTH + end - id + 2 + SHORT_CELL);
        byte[] line = out.buf;
        int at = sequence.write(line, out.size, seq);
        at = cell(buf, time, values - 1, line, at);
        at = cell(buf, id, time - 1, line, at);
        at = cell(buf, values, end, line, at);
        line[at - end + payload.to(Payload.TEMPERATURE)] = ',';
        line[at - end + payload.to(Payload.HUMIDITY)] = ',';
        line[at] = '\n';
        out.size = at + 1;
    }

    /** Writes a comma and {@code buf[from..to)}, and returns the end. */
    private static int cell(byte[] buf, int from, int to, byte[] line, int at) {
        line[at] = ',';
        if (to - from <= SHORT_CELL && from + SHORT_CELL <= buf.length) {
            for (int i = 0; i < SHORT_CELL; i += Long.BYTES) {
                Scan.putWord(line, at + 1 + i, Scan.word(buf, from + i));
            }
        } else {
            System.arraycopy(buf, from, line, at + 1, to - from);
        }
        return at + 1 + to - from;
    }
}
