package sensornet.http;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import sensornet.journal.Positions;
import sensornet.model.ViewId;
import sensornet.status.StatusSource.Views;
import sensornet.store.JournalFollower;

/**
 * Reads this peer's record in its order, from a {@linkplain Positions position} on. If a merge has changed the record, it
 * continues from the last reading that both histories have. Memory: one batch of rows. Not thread-safe.
 */
final class Replay implements Closeable {
    /**
     * A delivered reading.
     *
     * @param fields see {@link sensornet.export.RowFormat}
     * @param origin the peer that took it
     * @param n the origin's own counter
     */
    record Item(long seq, String[] fields, String origin, long n) {
    }

    private final Path directory;
    private final Supplier<Views> source;
    private JournalFollower follower;
    private Views views;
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
    Replay(Path directory, Supplier<Views> source, String after) throws IOException {
        this(directory, source, source.get(), after, 0);
    }

    private Replay(Path directory, Supplier<Views> source, Views views, String after, long first) throws IOException {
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
    static Replay from(Path directory, Supplier<Views> source, long delivered, long first) throws IOException {
        Views views = source.get();
        return new Replay(directory, source, views, first - 1 <= delivered ? new Positions(views.marks()).of(first - 1) : null, first);
    }

    private long common() {
        return Math.max(views.trimmed(), same());
    }

    /** Below {@link #common} if readings that this has never read may have left the record. */
    private long same() {
        return position == null ? awaited - 1 : positions.common(position);
    }

    private void look(Views now) {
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
    boolean differs() {
        return position != null && same() < Positions.number(position);
    }

    /**
     * Compares the present history with the one that was read. Call it before each {@link #read}.
     *
     * @return the last number that is unchanged, if readings after it have changed; otherwise -1
     */
    long settle() throws IOException {
        Views now = source.get();
        if (now == views && isCompared) {
            return -1;
        }
        boolean cut = now.resets() != views.resets();
        look(now);
        isCompared = true;
        long common = common();
        hasPassed = false;
        if (differs() && common <= Positions.number(position)) {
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

    /** Whether the last {@link #settle} has passed over readings that were new, because they have left the record. */
    boolean hasPassed() {
        return hasPassed;
    }

    /**
     * The next readings up to {@code upTo}, about {@code most} of them, perhaps none. The caller knows that they are
     * delivered.
     */
    List<Item> read(long upTo, int most) throws IOException {
        List<Item> batch = new ArrayList<>();
        follower.read(upTo, most, (seq, fields) -> batch.add(new Item(seq, fields, follower.origin(), follower.counter())));
        Views now = source.get();
        if (now.resets() != views.resets()) {
            return List.of(); // the batch may have parts of the old and of the new history: settle() goes back
        }
        if (!batch.isEmpty()) {
            look(now); // the newest of them may have been ordered in a new view
            position = positions.of(batch.get(batch.size() - 1).seq());
        }
        return batch;
    }

    /** The position of the last reading that was read. */
    String position() {
        return position;
    }

    /** The position of a reading that {@link #read} has just returned. */
    String positionOf(Item item) {
        return positions.of(item.seq());
    }

    /** The first number that is held. */
    long first() {
        return views.trimmed() + 1;
    }

    /** The view in which the group ordered such a reading; null if that is not known. */
    ViewId viewOf(Item item) {
        return positions.viewOf(item.seq());
    }

    /** The number that is read next. */
    long next() {
        return follower.next();
    }

    @Override
    public void close() throws IOException {
        follower.close();
    }
}
