package sensornet.replication.store.csv;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import sensornet.replication.csvfile.CsvHeader;
import sensornet.replication.csvfile.CsvLine;
import sensornet.replication.csvfile.CsvName;
import sensornet.replication.store.disk.ChangedByOthers;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.journal.LineScanner;

/** Adds the oldest rows of CSV files to the archive. */
public final class LeavingRows {
    private static final int MONTH = "0000-00".length();
    private final Disk data;
    private final Disk archive;
    private final long upTo;

    /** Where the rows of a month are in a file. Rows of other months may be in between. */
    private static final class Range {
        final long from;
        long to;

        Range(long from) {
            this.from = from;
        }
    }

    /** @param upTo the last sequence number that leaves */
    public LeavingRows(Disk data, Disk archive, long upTo) {
        this.data = data;
        this.archive = archive;
        this.upTo = upTo;
    }

    /**
     * Adds the rows of one CSV file, or of one that was {@linkplain CsvFiles#setAside set aside}. They are forced then.
     *
     * @return how many were not in the archive yet
     * @throws ChangedByOthers the file is not as this program writes it
     */
    public long add(String file) throws IOException {
        try (DiskFile csv = data.open(file)) {
            CsvHeader header = CsvHeader.read(csv);
            if (header == null) {
                throw new ChangedByOthers(file);
            }
            String sensor = CsvName.matches(file) ? CsvName.sensor(file) : file.substring(0, file.lastIndexOf(CsvFiles.LEAVING));
            long added = 0;
            for (Map.Entry<String, Range> month : months(file, csv, header.length()).entrySet()) {
                added += new MonthFile(archive, month.getKey(), sensor).add(csv, header.further(), month.getValue().from,
                        month.getValue().to);
            }
            return added;
        }
    }

    private Map<String, Range> months(String file, DiskFile csv, long from) throws IOException {
        Map<String, Range> months = new LinkedHashMap<>();
        byte[] month = {};
        Range range = null;
        LineScanner lines = new LineScanner(csv, from);
        while (lines.next()) {
            long seq = CsvLine.sequence(lines.buf, lines.from, lines.to);
            if (seq > upTo) {
                break;
            }
            int time = CsvLine.timeAt(lines.buf, lines.from, lines.to);
            if (seq < 0 || !lines.complete || lines.to < time + MONTH) {
                throw new ChangedByOthers(file);
            }
            if (!Arrays.equals(month, 0, month.length, lines.buf, time, time + MONTH)) {
                month = Arrays.copyOfRange(lines.buf, time, time + MONTH);
                long start = lines.offset;
                range = months.computeIfAbsent(new String(month, StandardCharsets.US_ASCII), name -> new Range(start));
            }
            range.to = lines.nextOffset();
        }
        return months;
    }
}
