package sensornet.cli.command;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import sensornet.base.host.SystemFailure;
import sensornet.client.ReadingFeed;
import sensornet.client.ReadingProgress;
import sensornet.feed.CommittedReading;
import sensornet.feed.format.RowFilter;
import sensornet.feed.format.RowFormat;
import sensornet.feed.format.RowOutput;
import sensornet.feed.format.RowOutput.Provenance;

/**
 * Prints readings, and then saves how far it has come. So no reading is lost, but one may be printed twice if the process
 * is killed in between. The thread that ends the process may call {@link #close}. Everything is guarded by the monitor of
 * the progress, which therefore never contains a reading that is not printed.
 */
final class TailOutput implements ReadingFeed.Sink {
    /** Each save waits for the disk. */
    private static final long SAVE_EVERY_NANOS = 200_000_000;
    /** A large file on a slow disk is saved less often: it takes a twentieth of the time at most. */
    private static final int SAVE_SHARE = 20;

    private final OutputStream out;
    private final RowFilter filter;
    private final RowOutput writer;
    private final ReadingProgress progress;
    /** Null: the progress is not saved. */
    private final ResumeFile file;
    private final Consumer<String> tell;
    private long saved;
    private long saveAt = System.nanoTime();
    private boolean begun;
    private boolean missed;
    private boolean closed;
    private IOException failure;

    /**
     * @param out throws an exception if it does not accept the text
     * @param header whether the first line names the columns
     * @param further names of quantities that will come
     * @param identity whether to print who took each reading
     * @param tell for messages to the user
     */
    TailOutput(OutputStream out, RowFormat format, boolean header, Supplier<List<String>> further, boolean identity,
               RowFilter filter, ReadingProgress progress, ResumeFile file, Consumer<String> tell) {
        this.out = new BufferedOutputStream(out, 64 * 1024);
        this.filter = filter;
        this.writer = new RowOutput(format, identity ? Provenance.NAMED : Provenance.NONE, header, further, this::print);
        this.progress = progress;
        this.file = file;
        this.tell = tell;
        this.saved = progress.notes();
    }

    private void print(String text) throws IOException {
        try {
            out.write((text + '\n').getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private IOException failed(IOException e) {
        failure = new IOException("cannot write the output (" + e.getMessage() + ")", e);
        return failure;
    }

    @Override
    public void reading(CommittedReading reading, String position) throws IOException {
        synchronized (progress) {
            CommittedReading wanted = closed ? null : filter.apply(reading);
            if (wanted != null) {
                begun = true;
                writer.row(wanted, position);
            }
        }
    }

    @Override
    public void pause() throws IOException {
        synchronized (progress) {
            flush();
            if (System.nanoTime() - saveAt >= 0) {
                try {
                    save();
                } catch (IOException e) {
                    tell.accept(e.getMessage() + "; trying again");
                }
            }
        }
    }

    private void flush() throws IOException {
        if (failure != null) {
            throw failure; // the buffered text was not printed
        }
        try {
            out.flush();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private void save() throws IOException {
        if (file != null && progress.notes() != saved && !closed) {
            long start = System.nanoTime();
            saveAt = start + SAVE_EVERY_NANOS;
            file.save(progress);
            saved = progress.notes();
            saveAt = start + Math.max(SAVE_EVERY_NANOS, SAVE_SHARE * (System.nanoTime() - start));
        }
    }

    @Override
    public void changed(long sequence) {
        tell.accept("a merge of two groups has changed the record behind sequence " + sequence + ": each reading is still printed"
                + " once, but some numbers come again");
    }

    @Override
    public void missed(long first) {
        synchronized (progress) {
            missed = true;
        }
        tell.accept("the readings before sequence " + first + " were too old and have left the record: continuing there");
    }

    /** Whether readings had left the record before they could be printed. */
    boolean hasMissed() {
        return missed;
    }

    boolean isBegun() {
        return begun;
    }

    /** Whether the output accepts no more text. */
    boolean hasFailed() {
        return failure != null;
    }

    boolean hasLostItsReader() {
        return failure != null && failure.getCause() != null && SystemFailure.BROKEN_PIPE.isCauseOf(failure.getCause());
    }

    /** Everything has been read. */
    void end() throws IOException {
        synchronized (progress) {
            writer.end();
            close();
        }
    }

    /** Nothing is printed after this. */
    void close() throws IOException {
        synchronized (progress) {
            flush();
            try {
                save();
            } catch (IOException e) {
                throw new IOException(e.getMessage() + ": the next run prints the last readings again", e);
            }
            closed = true;
        }
    }
}
