package sensornet.store.logbook;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.logbook.EventBatch;
import sensornet.logbook.LogbookEvent;
import sensornet.store.Disk;
import sensornet.store.DiskFile;

/** The append-only file of a peer's logbook. It is made with the first event. Used by one thread at a time. */
public final class LogbookFile implements AutoCloseable {
    public static final String NAME = "logbook";
    /** Takes the damaged lines that a start finds. */
    public static final String DAMAGED = "logbook.damaged";
    private static final Logger LOG = LoggerFactory.getLogger(LogbookFile.class);
    private static final String COPY = "logbook.tmp";
    private static final int INDEX_EVERY = 64;
    private static final int COPY_BYTES = 64 * 1_024;

    private final Disk disk;
    /** Where every {@link #INDEX_EVERY}th event begins. */
    private final List<Long> offsets = new ArrayList<>();
    /** Null while there is no file. */
    private DiskFile file;
    private boolean nameIsForced;
    /** What is forced: bytes, and events. */
    private long size;
    private long count;
    private Consumer<String> damage = what -> { };

    public LogbookFile(Disk disk) {
        this.disk = disk;
    }

    /** No API. @param listener told in a few words of each damage, and what became of it. Call it before {@link #open} */
    public void onDamage(Consumer<String> listener) {
        damage = listener;
    }

    /**
     * Reads the file, cuts off a torn tail, and moves damaged lines to {@link #DAMAGED}. Call it once, first.
     *
     * @param taker gets each event, and returns false for one that it has already
     */
    public void open(Predicate<LogbookEvent> taker) throws IOException {
        if (!disk.exists(NAME)) {
            return;
        }
        file = disk.open(NAME);
        size = file.size();
        BitSet damaged = new BitSet();
        LogbookLines lines = new LogbookLines(file, 0, size);
        for (int number = 0; lines.next(); number++) {
            if (lines.type() == LogbookLines.Type.TORN) {
                LOG.info("{}: cut {} bytes of an unfinished write from the logbook", disk, size - lines.offset());
                size = lines.offset();
            } else if (lines.type() == LogbookLines.Type.EVENT && taker.test(lines.event())) {
                index(lines.offset());
            } else if (lines.type() != LogbookLines.Type.HEADER) {
                damaged.set(number);
            }
        }
        if (!damaged.isEmpty()) {
            rewrite(damaged);
            LOG.warn("{}: moved {} damaged lines of the logbook to {}; their events come back if another host has them", disk,
                    damaged.cardinality(), DAMAGED);
            damage.accept("found damaged lines in its logbook; they come back if another host has them");
        }
        file.truncate(size);
        force(); // the last process may have died between writing and forcing, and these events count as stored from now on
    }

    private void index(long offset) {
        if (count++ % INDEX_EVERY == 0) {
            offsets.add(offset);
        }
    }

    private void rewrite(BitSet damaged) throws IOException {
        offsets.clear();
        count = 0;
        disk.delete(COPY);
        try (DiskFile copy = disk.open(COPY); DiskFile aside = disk.open(DAMAGED)) {
            ByteArrayOutputStream block = new ByteArrayOutputStream();
            block.writeBytes(LogbookLines.line(LogbookLines.HEADER));
            LogbookLines lines = new LogbookLines(file, 0, size);
            for (int number = 0; lines.next(); number++) {
                byte[] line = lines.bytes();
                if (damaged.get(number)) {
                    aside.append(line, 0, line.length);
                } else if (lines.type() == LogbookLines.Type.EVENT) {
                    index(copy.size() + block.size());
                    block.writeBytes(line);
                }
                if (block.size() >= COPY_BYTES) {
                    copy.append(block.toByteArray(), 0, block.size());
                    block.reset();
                }
            }
            copy.append(block.toByteArray(), 0, block.size());
            copy.force();
            aside.force();
            size = copy.size();
        }
        replaceByCopy();
    }

    private void replaceByCopy() throws IOException {
        disk.rename(COPY, NAME);
        nameIsForced = false;
        DiskFile before = file;
        file = disk.open(NAME);
        before.close();
    }

    /** How many events are on disk. */
    public long count() {
        return count;
    }

    /** Appends the texts of events, and forces them. After an exception none of them counts, and the call may be repeated. */
    public void append(List<String> events) throws IOException {
        prepare();
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        if (size == 0) {
            block.writeBytes(LogbookLines.line(LogbookLines.HEADER));
        }
        List<Long> starts = new ArrayList<>();
        for (String event : events) {
            starts.add(size + block.size());
            block.writeBytes(LogbookLines.line(event));
        }
        file.append(block.toByteArray(), 0, block.size());
        force();
        size += block.size();
        starts.forEach(this::index);
    }

    /** Writes the file again if another program has removed it since the last append. */
    public void keepInPlace() throws IOException {
        if (file != null) {
            prepare();
            force();
        }
    }

    /** Leaves the open file under its name, with just the bytes that count. */
    private void prepare() throws IOException {
        if (file == null) {
            file = disk.open(NAME);
        }
        if (disk.length(NAME) != file.size()) {
            restore();
        }
        if (file.size() > size) {
            file.truncate(size); // a write failed; after a failed force its bytes cannot be trusted either
        }
    }

    /** Another program has removed, replaced or extended the file. The open one still has all events, unless it was cut. */
    private void restore() throws IOException {
        disk.delete(COPY);
        try (DiskFile copy = disk.open(COPY)) {
            byte[] block = new byte[COPY_BYTES];
            while (copy.size() < size) {
                int got = file.read(copy.size(), block, 0, (int) Math.min(block.length, size - copy.size()));
                if (got <= 0) {
                    throw new IOException("another program has cut the file; restart this peer, and it fetches what is missing");
                }
                copy.append(block, 0, got);
            }
            copy.force();
        }
        replaceByCopy();
        LOG.warn("{}: the logbook was removed or changed by another program, and is written again", disk);
    }

    private void force() throws IOException {
        file.force();
        if (!nameIsForced) {
            disk.forceDirectory();
            nameIsForced = true;
        }
    }

    /** The texts of an {@link EventBatch} from that position, which is below {@link #count}. */
    public List<String> read(long position) throws IOException {
        EventBatch batch = new EventBatch();
        LogbookLines lines = new LogbookLines(file, offsets.get((int) (position / INDEX_EVERY)), size);
        long skip = position % INDEX_EVERY;
        while (lines.next()) {
            if (lines.type() == LogbookLines.Type.DAMAGED || lines.type() == LogbookLines.Type.TORN) {
                damage.accept("cannot pass on its damaged logbook until it is restarted");
                throw new IOException("it is damaged at byte " + lines.offset() + "; restart this peer to repair it");
            }
            if (lines.type() == LogbookLines.Type.EVENT && skip-- <= 0 && !batch.offer(lines.text())) {
                break;
            }
        }
        return batch.events();
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
