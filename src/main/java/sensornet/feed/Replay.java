package sensornet.feed;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import sensornet.model.ViewId;
import sensornet.replication.journal.Positions;
import sensornet.replication.store.JournalFollower;

/**
 * Reads this peer's record in its order, from a {@linkplain Positions position} on. If a merge has changed the record, it
 * continues from the last reading that both histories have. Memory: one batch of rows. Not thread-safe.
 */
public final class Replay implements Closeable {
    private final Path directory;
    private final Supplier<JournalViews> source;
    private JournalFollower follower;
    private JournalViews views;
    private Positions positions;
    /**
     * The position of the last reading that was read. Null while this waits for the number {@link #awaited}, which no
     * reading has yet.
     */
    private String position;
    private final long awaited;
    /** Whether {@link #position} belongs to the history of {@link #views}. */
    private boolean isCompared;
    private boolean hasPassed;

    /**
     * @param after the position to continue from, which may belong to another history
     * @throws java.nio.file.NoSuchFileException there is no journal yet
     */
    public Replay(Path directory, Supplier<JournalViews> source, String after) throws IOException {
        this(directory, source, source.get(), after, 0);
    }

    private Replay(Path directory, Supplier<JournalViews> source, JournalViews views, String after, long first) throws IOException {
        this.directory = directory;
        this.source = source;
        this.position = after;
        this.awaited = first;
        look(views);
        follow(common() + 1);
    }

    /**
     * Begins with the number {@code first} of the present history.
     *
     * @param delivered how many readings there are
     */
    public static Replay from(Path directory, Supplier<JournalViews> source, long delivered, long first) throws IOException {
        JournalViews views = source.get();
        return new Replay(directory, source, views, first - 1 <= delivered ? new Positions(views.marks()).of(first - 1) : null, first);
    }

    private long common() {
        return Math.max(views.trimmed(), same());
    }

    /** Below {@link #common} if readings that this has never read may have left the record. */
    private long same() {
        return position == null ? awaited - 1 : positions.common(position);
    }

    private void look(JournalViews now) {
        if (now != views) {
            views = now;
            positions = new Positions(now.marks());
        }
    }

    private void follow(long next) throws IOException {
        if (follower != null) {
            follower.close();
        }
        follower = new JournalFollower(directory, next);
    }

    /** Whether the position belongs to another history, or to a part of this one that is not here yet. */
    public boolean differs() {
        return position != null && same() < Positions.number(position);
    }

    /**
     * Compares the present history with the one that was read. Call it before each {@link #read}.
     *
     * @return the last number that is unchanged, if readings after it have changed; otherwise -1
     */
    public long settle() throws IOException {
        JournalViews now = source.get();
        if (now == views && isCompared) {
            return -1;
        }
        boolean cut = now.resets() != views.resets();
        look(now);
        isCompared = true;
        long common = common();
        hasPassed = false;
        if (mustGoBack()) {
            hasPassed = same() < common;
            position = positions.of(common);
            follow(common + 1);
            return common;
        }
        if (cut) {
            follow(common + 1); // the file may be another one
        }
        return -1;
    }

    private boolean mustGoBack() {
        return differs() && common() <= Positions.number(position);
    }

    /** Whether the last {@link #settle} has passed over readings that were new, because they have left the record. */
    public boolean hasPassed() {
        return hasPassed;
    }

    /**
     * The next readings up to {@code upTo}, about {@code most} of them, perhaps none. The caller knows that they are
     * delivered.
     */
    public List<CommittedReading> read(long upTo, int most) throws IOException {
        List<CommittedReading> batch = new ArrayList<>();
        follower.readParsed(upTo, most,
                (seq, row) -> batch.add(CommittedReading.of(seq, row.payload(), follower.origin(), follower.counter())));
        JournalViews now = source.get();
        if (now.resets() != views.resets()) {
            return List.of(); // the batch may have parts of the old and of the new history: settle() goes back
        }
        if (batch.isEmpty()) {
            return batch;
        }
        boolean mayBeContradicted = now != views || !isCompared;
        look(now); // the newest of them may have been ordered in a new view
        if (mayBeContradicted && mustGoBack()) {
            // The position was ahead of this journal, and a view has begun before it. So the readings in between are new too.
            isCompared = false;
            follow(batch.get(0).sequence());
            return List.of();
        }
        position = positions.of(batch.get(batch.size() - 1).sequence());
        return batch;
    }

    /**
     * Goes on with the number {@code next}, without reading what lies before it. The caller knows that those are delivered.
     *
     * @return false if the record has been cut since the last {@link #settle}; then nothing is skipped
     */
    public boolean skipTo(long next) throws IOException {
        JournalViews now = source.get();
        if (now.resets() != views.resets()) {
            return false;
        }
        look(now);
        follow(next);
        position = positions.of(next - 1);
        return true;
    }

    /** Grows with each cut of the journal that {@link #settle} has seen. */
    public long cuts() {
        return views.resets();
    }

    /** The position of the last reading that was read. */
    public String position() {
        return position;
    }

    /** The position of a reading that {@link #read} has just returned. */
    public String positionOf(CommittedReading reading) {
        return positions.of(reading.sequence());
    }

    /** The first number that is held. */
    public long first() {
        return views.trimmed() + 1;
    }

    /** The view in which the group ordered such a reading; null if that is not known. */
    public ViewId viewOf(CommittedReading reading) {
        return positions.viewOf(reading.sequence());
    }

    /** The number that is read next. */
    public long next() {
        return follower.next();
    }

    @Override
    public void close() throws IOException {
        follower.close();
    }
}
