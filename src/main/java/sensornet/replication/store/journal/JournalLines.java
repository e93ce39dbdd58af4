package sensornet.replication.store.journal;

import java.io.Closeable;
import java.io.IOException;
import sensornet.replication.store.disk.DiskFile;

/** Reads the runs of a journal in order, from its sealed files and then from the growing one. Every line is checked again. */
final class JournalLines implements Closeable {
    /** The disk gave the bytes, but they are no line of the journal. */
    static final class BadLine extends IOException {
        private static final long serialVersionUID = 1;

        BadLine(long at) {
            super("the journal is damaged at byte " + at);
        }
    }

    final JournalLine line = new JournalLine();
    private final SealedFiles sealed;
    private final DiskFile growing;
    private final long begin;
    private SealedFile part;
    private LineScanner scanner;
    /** The running hash before the run that {@link #next} moves to first. */
    private final long hash;
    private long last;

    /** @param seq the first run is the one with this entry, or one before it */
    JournalLines(SealedFiles sealed, DiskFile growing, JournalNumbers numbers, long seq) throws IOException {
        this.sealed = sealed;
        this.growing = growing;
        this.begin = numbers.begin();
        if (seq > numbers.start()) {
            SparseIndex index = numbers.index();
            int point = index.floor(seq);
            hash = index.hash(point);
            scanner = new LineScanner(growing, index.offset(point));
        } else {
            part = sealed.open(sealed.holding(seq));
            int block = part.blockOf(seq);
            hash = part.hash(block);
            scanner = new LineScanner(part, part.offset(block));
        }
    }

    long hash() {
        return hash;
    }

    /** Moves to the next run. Call it only while there is one. */
    void next() throws IOException {
        do {
            while (part != null && scanner.nextOffset() == part.size()) {
                nextFile();
            }
            read(scanner, line);
        } while (line.kind != JournalLine.ENTRIES);
        last = line.last();
    }

    private void nextFile() throws IOException {
        close();
        SealedFiles.Part following = sealed.holding(last + 1);
        part = following == null ? null : sealed.open(following);
        scanner = part == null ? new LineScanner(growing, begin) : new LineScanner(part, part.begin());
    }

    static void read(LineScanner scanner, JournalLine line) throws IOException {
        if (!scanner.next() || !scanner.complete || !line.parse(scanner.buf, scanner.from, scanner.to)) {
            throw new BadLine(scanner.nextOffset());
        }
    }

    @Override
    public void close() throws IOException {
        if (part != null) {
            part.close();
        }
    }
}
