package sensornet.query;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sensornet.csvfile.SensorFile;
import sensornet.payload.QuantityNames;

/**
 * The newest values of every sensor. They are read from the ends of the CSV files on request, and only from those that have
 * changed. With many sensors it reads less often, so that it never takes more than a few percent of a processor. Memory is one
 * line per sensor. Any thread; a call during a read waits for it and shares its result.
 */
public final class SensorTable {
    private static final String SUFFIX = ".csv";
    private static final long LEAST_NANOS = 500_000_000L;
    /** The pause after a read is so many times as long as the read. */
    private static final int PAUSE_FACTOR = 20;
    /** A sensor may report its quantities by turns. A value that is missing in all these rows is missing. */
    private static final int ROWS = 9;
    private static final int FIXED = QuantityNames.COLUMNS.size();
    private static final int FIRST_QUANTITY = 3;
    /** What the names of quantities begin with that tell how a radio sensor is, and nothing of the world around it. */
    private static final List<String> DEVICE = List.of("battery", "linkquality", "rssi", "snr", "message_type", "sequence_num", "connected",
            "pairing", "boost", "ad_raw");

    /** Takes the quantities of a sensor one by one. */
    @FunctionalInterface
    public interface Quantities {
        /** @param value with its digits as in the file; empty if the newest readings do not have that quantity */
        void quantity(String name, String value);
    }

    /**
     * A sensor's newest row.
     *
     * @param columns of its file
     * @param line the row, where each quantity has its newest value
     * @param pace how often it speaks
     */
    public record Last(String id, long sequence, String timestamp, List<String> columns, String line, Pace pace) {
        /**
         * Calls the sink for temperature, humidity and pressure, and then for each further quantity of its file. The state of the
         * device comes last: the first quantity with a value is the one that people see.
         */
        public void forEach(Quantities sink) {
            String[] values = line.split(",", -1);
            for (boolean ofDevice : new boolean[] {false, true}) {
                for (int i = FIRST_QUANTITY; i < values.length; i++) {
                    if (DEVICE.stream().anyMatch(columns.get(i)::startsWith) == ofDevice) {
                        sink.quantity(columns.get(i), values[i]);
                    }
                }
            }
        }

        /** The names of the quantities that only some sensors have. */
        public List<String> further() {
            return columns.subList(FIXED, columns.size());
        }

        /** Null, or the time of its newest reading if nothing has come for more than three of its usual intervals. */
        public Instant quietSince(Instant now) {
            return pace.isQuiet(now.toEpochMilli()) ? Instant.ofEpochMilli(pace.heard()) : null;
        }
    }

    /** What shows that a file has changed: a merge may replace it by one of the same length. */
    private record Mark(long size, FileTime modified, Object key) {
    }

    private record Known(Mark mark, Last last) {
    }

    private final Path directory;
    private Map<String, Known> known = new HashMap<>();
    private List<Last> sensors = List.of();
    private long nextLook = System.nanoTime();

    /** @param directory data directory of the peer; its CSV files may appear, grow and disappear */
    public SensorTable(Path directory) {
        this.directory = directory;
    }

    /** In the order of their ids. */
    public synchronized List<Last> sensors() {
        long start = System.nanoTime();
        if (start - nextLook >= 0) {
            try {
                look();
            } catch (IOException | DirectoryIteratorException e) {
                throw new UncheckedIOException("cannot read " + directory,
                        e instanceof IOException io ? io : ((DirectoryIteratorException) e).getCause());
            } finally {
                long end = System.nanoTime();
                nextLook = end + Math.max(LEAST_NANOS, PAUSE_FACTOR * (end - start));
            }
        }
        return sensors;
    }

    private void look() throws IOException {
        Map<String, Known> now = new HashMap<>();
        Map<List<String>, List<String>> columns = new HashMap<>(); // most sensors have the same ones
        List<Last> all = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + SUFFIX)) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                String id = name.substring(0, name.length() - SUFFIX.length());
                Known k = known.get(id);
                try {
                    BasicFileAttributes a = Files.readAttributes(file, BasicFileAttributes.class);
                    Mark mark = new Mark(a.size(), a.lastModifiedTime(), a.fileKey());
                    if (k == null || !k.mark.equals(mark)) {
                        k = new Known(mark, last(id, file, columns));
                    }
                } catch (NoSuchFileException e) {
                    continue; // a merge has removed its last row
                }
                if (k.last != null) {
                    now.put(id, k);
                    all.add(k.last);
                }
            }
        }
        all.sort(Comparator.comparing(Last::id, NaturalOrder::compare));
        known = now;
        sensors = List.copyOf(all);
    }

    /** Null if its last complete line is not a reading. */
    private static Last last(String id, Path path, Map<List<String>, List<String>> shared) throws IOException {
        try (SensorFile file = new SensorFile(path)) {
            List<String[]> rows = file.newest(ROWS, 0);
            if (rows.isEmpty()) {
                return null;
            }
            String[] newest = rows.get(rows.size() - 1).clone();
            for (int i = FIRST_QUANTITY; i < newest.length; i++) {
                for (int r = rows.size() - 2; r >= 0 && newest[i].isEmpty(); r--) {
                    newest[i] = rows.get(r)[i];
                }
            }
            List<String> columns = newest.length == FIXED ? QuantityNames.COLUMNS : shared.computeIfAbsent(file.columns(), c -> c);
            Pace pace = Pace.of(rows.stream().mapToLong(row -> SensorFile.millis(row[1])).toArray());
            return new Last(id, Long.parseLong(newest[0]), newest[1], columns, String.join(",", newest), pace);
        }
    }
}
