package sensornet.replication.store.journal;

import java.io.Closeable;
import java.io.IOException;

/** Finds out what a journal has to know of its entries up to a certain one, a piece at a time. */
final class BaseSearch implements Closeable {
    private final JournalLines lines;
    private final BaseCount count;
    private final long upTo;

    /** @param lines begin after what {@code count} has */
    BaseSearch(JournalLines lines, BaseCount count, long upTo) {
        this.lines = lines;
        this.count = count;
        this.upTo = upTo;
    }

    /** Reads about so many bytes. True when everything is counted. */
    boolean run(long bytes) throws IOException {
        for (long read = 0; read < bytes && count.seq() < upTo; read += lines.line.payloadTo - lines.line.payloadFrom) {
            lines.next();
            count.add(lines.line, upTo);
        }
        return count.seq() == upTo;
    }

    BaseCount count() {
        return count;
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
