package sensornet.replication.csvfile;

import com.opencsv.CSVWriter;
import com.opencsv.ICSVWriter;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import sensornet.model.payload.QuantityNames;
import sensornet.model.payload.Scan;

/**
 * The first line of a CSV file: the six columns that every file has, then the further quantities of its sensor.
 *
 * @param length of the line with its newline, in bytes
 * @param further in the order of the file
 */
public record CsvHeader(int length, List<String> further) {
    /** The columns of every file. */
    public static final List<String> COMMON = QuantityNames.COLUMNS;
    /** The column of the sensor's id. */
    public static final int SENSOR = 2;
    /** The columns before the quantities: sequence, timestamp, sensor_id. */
    public static final int BEFORE_VALUES = 3;
    public static final int MOST_FURTHER = QuantityNames.MOST_COLUMNS - QuantityNames.COLUMNS.size();
    private static final String SIX = byOpencsv(QuantityNames.COLUMNS.toArray(String[]::new));
    private static final int LONGEST = SIX.length() + MOST_FURTHER * (QuantityNames.MAX_LENGTH + 1);

    /** A file that is read at any place. */
    @FunctionalInterface
    public interface Source {
        /** Reads up to {@code len} bytes at {@code pos}; returns how many, -1 at the end. */
        int read(long pos, byte[] buf, int off, int len) throws IOException;
    }

    /** The names of all columns. */
    public List<String> columns() {
        return further.isEmpty() ? COMMON : Stream.concat(COMMON.stream(), further.stream()).toList();
    }

    private static String byOpencsv(String[] names) {
        StringWriter line = new StringWriter();
        new CSVWriter(line, ICSVWriter.DEFAULT_SEPARATOR, ICSVWriter.DEFAULT_QUOTE_CHARACTER,
                ICSVWriter.DEFAULT_ESCAPE_CHARACTER, "\n").writeNext(names, false);
        return line.toString();
    }

    /** The line with its newline. */
    public static byte[] line(List<String> further) {
        String line = further.isEmpty() ? SIX : SIX.strip() + "," + String.join(",", further) + "\n";
        return line.getBytes(StandardCharsets.US_ASCII);
    }

    /** Reads the header of that file; null if it does not begin with one. */
    public static CsvHeader read(Source file) throws IOException {
        byte[] buf = new byte[SIX.length()];
        int read = 0;
        while (true) {
            int n = file.read(read, buf, read, buf.length - read);
            read += Math.max(0, n);
            int end = Scan.indexOf(buf, 0, read, (byte) '\n');
            if (end < read) {
                return parse(new String(buf, 0, end + 1, StandardCharsets.ISO_8859_1), MOST_FURTHER);
            }
            if (n < 0 || read == LONGEST) {
                return null;
            }
            if (read == buf.length) {
                buf = Arrays.copyOf(buf, Math.min(LONGEST, 8 * read));
            }
        }
    }

    /** Reads the line {@code buf[from..to)}, which is without its newline; null if it is no header. */
    public static CsvHeader parse(byte[] buf, int from, int to, int most) {
        return parse(new String(buf, from, to - from, StandardCharsets.ISO_8859_1) + "\n", most);
    }

    /**
     * Reads a header line with its newline; null if it is none.
     *
     * @param most how many further columns it may have
     */
    public static CsvHeader parse(String line, int most) {
        if (line.equals(SIX)) {
            return new CsvHeader(line.length(), List.of());
        }
        int six = SIX.length() - 1;
        if (!line.startsWith(SIX.substring(0, six) + ",")) {
            return null;
        }
        List<String> names = List.of(line.substring(six + 1, line.length() - 1).split(",", -1));
        return names.size() <= most && new HashSet<>(names).size() == names.size()
                && names.stream().allMatch(QuantityNames::isName) ? new CsvHeader(line.length(), names) : null;
    }
}
