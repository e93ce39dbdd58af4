package sensornet.monitor.query;

import java.io.IOException;
import java.time.Instant;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.replication.csvfile.CsvRow;

/**
 * The ranges of sequence numbers that contain the readings of a time span, found through the CSV files' time indexes. The replicated log is
 * in arrival order, so a late or imported row can be anywhere in it. Uses one bit per 4,096 readings.
 */
public final class Stretches {
    /** Covers the whole replicated log. */
    public static final Stretches ALL = new Stretches(0);
    private static final Logger LOG = LoggerFactory.getLogger(Stretches.class);
    private static final int LENGTH = 4_096;

    /**
     * @param sensors the ids to search, or empty for all
     * @param since the start of the time span, or null for no limit
     * @param until the exclusive end of the time span, or null for no limit
     * @param end the sequence number up to which the CSV files are complete
     */
    public record Question(Set<String> sensors, Instant since, Instant until, long end) {
    }

    private final BitSet wanted = new BitSet();
    /** The sequence number from which no reading is skipped. */
    private final long end;

    private Stretches(long end) {
        this.end = end;
    }

    /**
     * Finds the ranges that match the query. Returns {@link #ALL} if a file cannot be read or the deadline passes.
     *
     * @param known the sensors known to have readings; if such a sensor's file is missing, it is being rebuilt
     * @param deadline a {@link System#nanoTime} value
     */
    public static Stretches find(SensorHistory history, Collection<String> known, Question question, long deadline) {
        Stretches found = new Stretches(question.end);
        try {
            Set<String> sensors = new HashSet<>(known);
            sensors.addAll(new CsvReadings(history).sensors());
            for (String sensor : sensors) {
                if (question.sensors.isEmpty() || question.sensors.contains(sensor)) {
                    checkDeadline(deadline);
                    history.visit(sensor, deadline, true, csv -> found.marker(question, deadline));
                }
            }
            return found;
        } catch (IOException e) {
            LOG.debug("the whole record is read, because the indexes do not answer: {}", e.toString());
            return ALL;
        }
    }

    private static void checkDeadline(long deadline) throws IOException {
        if (System.nanoTime() - deadline > 0) {
            throw new IOException("the search takes too long");
        }
    }

    /** Returns a visitor that marks each matching row's range. Times are truncated to milliseconds, so both bounds are inclusive. */
    private Search.Visitor marker(Question question, long deadline) {
        long from = question.since == null ? Long.MIN_VALUE : question.since.toEpochMilli();
        long to = question.until == null ? Long.MAX_VALUE : question.until.toEpochMilli();
        return new Search.Visitor() {
            @Override
            public boolean wants(long earliest, long latest) throws IOException {
                checkDeadline(deadline);
                return latest >= from && earliest <= to;
            }

            @Override
            public void row(List<String> quantities, CsvRow row) {
                long time = row.time();
                if (time >= from && time <= to && row.sequence() < end) {
                    wanted.set((int) (row.sequence() / LENGTH));
                }
            }
        };
    }

    /** Returns the first sequence number, at or after {@code sequence}, whose reading may match the query. */
    public long next(long sequence) {
        if (sequence >= end) {
            return sequence;
        }
        int stretch = wanted.nextSetBit((int) (sequence / LENGTH));
        return stretch < 0 ? end : Math.max(sequence, (long) stretch * LENGTH);
    }
}
