package sensornet.store.logbook;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Internal;
import sensornet.logbook.EventBatch;
import sensornet.logbook.EventText;
import sensornet.logbook.LogbookEvent;
import sensornet.store.Disk;
import sensornet.store.DiskFile;

/** The append-only file of a peer's logbook. It is made with the first event. Used by one thread at a time. */
public final class LogbookFile implements AutoCloseable {
    public static final String NAME = "logbook";
    /** Takes the damaged lines. */
    public static final String DAMAGED = "logbook.damaged";
    private static final Logger LOG = LoggerFactory.getLogger(LogbookFile.class);
    private static final String COPY = "logbook.tmp";
    private static final int INDEX_EVERY = 64;
    private static final int COPY_BYTES = 64 * 1_024;

    private final Disk disk;
    /** Where every {@link #INDEX_EVERY}th event begins. */
    private final List<Long> offsets = new ArrayList<>();
    /** The positions whose lines were damaged while this process ran. Partners count positions, so these get {@link #standIn}. */
    private final BitSet gaps = new BitSet();
    /** The first event, which a partner has by then, and ignores. */
    private String standIn;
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

    /** @param listener told in a few words of each damage, and what became of it. Call it before {@link #open} */
    public void onDamage(Consumer<String> listener) {
        damage = listener;
    }

    /**
     * Reads the file, cuts off a torn tail, and moves damaged lines to {@link #DAMAGED}. Call it once, first.
     *
     * @param taker gets each event, and returns false for one that it has already
     */
    public void open(Predicate<LogbookEvent> taker) throws IOException {
        open(taker, bytes -> List.of());
    }

    /** @param onLoss makes the events that say how many bytes are lost. They replace the damage in one step, so no crash hides it */
    @Internal
    public void open(Predicate<LogbookEvent> taker, LongFunction<List<LogbookEvent>> onLoss) throws IOException {
        if (!disk.exists(NAME)) {
            return;
        }
        file = disk.open(NAME);
        size = file.size();
        BitSet damaged = new BitSet();
        long lost = 0;
        LogbookLines lines = new LogbookLines(file.salvaged(), 0, size);
        for (int number = 0; lines.next(); number++) {
            if (lines.type() == LogbookLines.Type.TORN) {
                LOG.info("{}: cut {} bytes of an unfinished write from the logbook", disk, size - lines.offset());
                size = lines.offset();
            } else if (lines.type() == LogbookLines.Type.EVENT && taker.test(lines.event())) {
                index(lines.offset(), lines.text());
            } else if (lines.type() != LogbookLines.Type.HEADER) {
                damaged.set(number);
                lost += lines.type() == LogbookLines.Type.DAMAGED ? lines.bytes().length : 0; // else it is there twice
                lost -= number == 0 ? LogbookLines.line(LogbookLines.HEADER).length : 0;
            }
        }
        if (!damaged.isEmpty()) {
            rewrite(damaged, lost > 0 ? onLoss.apply(lost).stream().filter(taker).map(EventText::encode).toList() : List.of());
            LOG.warn("{}: moved {} damaged lines of the logbook to {}; their events come back if another host has them", disk,
                    damaged.cardinality(), DAMAGED);
            damage.accept("found damaged lines in its logbook; they are restored if another host has a copy");
        }
        file.truncate(size);
        force(); // the last process may have died between writing and forcing, and these events count as stored from now on
    }

    private void index(long offset, String event) {
        standIn = count == 0 ? event : standIn;
        if (count++ % INDEX_EVERY == 0) {
            offsets.add(offset);
        }
    }

    private void rewrite(BitSet damaged, List<String> added) throws IOException {
        offsets.clear();
        count = 0;
        try (LogbookCopy copy = new LogbookCopy(disk)) {
            LogbookLines lines = new LogbookLines(file.salvaged(), 0, size);
            for (int number = 0; lines.next(); number++) {
                if (damaged.get(number)) {
                    copy.setAside(lines.bytes());
                } else if (lines.type() == LogbookLines.Type.EVENT) {
                    index(copy.size(), lines.text());
                    copy.keep(lines.bytes());
                }
            }
            for (String event : added) {
                index(copy.size(), event);
                copy.keep(LogbookLines.line(event));
            }
            size = copy.size();
            copy.finish();
        }
        openAgain();
    }

    private void openAgain() throws IOException {
        nameIsForced = false;
        DiskFile before = file;
        file = disk.open(NAME);
        before.close();
    }

    /**
     * Reads the whole file, and takes damaged lines out of it. Every event keeps its position, or gets a later one.
     *
     * @param left gets each event that is left, if there was damage
     * @return whether there was
     */
    public boolean repair(Consumer<LogbookEvent> left) throws IOException {
        if (file == null || count == 0 || isSound()) {
            return false;
        }
        List<Long> moved = new ArrayList<>();
        BitSet lost = new BitSet();
        long end;
        try (LogbookCopy copy = new LogbookCopy(disk)) {
            DiskFile text = file.salvaged();
            for (int block = 0; block < offsets.size(); block++) {
                moved.add(copy.size());
                copyBlock(block, text, copy, left, lost);
            }
            end = copy.size();
            copy.finish();
        }
        openAgain();
        Collections.copy(offsets, moved);
        gaps.or(lost);
        size = end;
        LOG.warn("{}: the logbook was damaged, and has lost {} events; they come back from memory or from other hosts", disk,
                lost.cardinality());
        damage.accept("repaired a damaged part of its logbook");
        return true;
    }

    /** Whether the file is shorter than what was written. No reader can notice that. */
    boolean isCut() {
        try {
            return file != null && disk.exists(NAME) && disk.length(NAME) < size;
        } catch (IOException e) {
            return false; // the next write reports it
        }
    }

    private boolean isSound() throws IOException {
        LogbookLines lines = new LogbookLines(file.salvaged(), 0, size);
        long events = 0;
        while (lines.next()) {
            if (lines.type() == LogbookLines.Type.DAMAGED || lines.type() == LogbookLines.Type.TORN) {
                return false;
            }
            events += lines.type() == LogbookLines.Type.EVENT ? 1 : 0;
        }
        return events == count - gaps.cardinality();
    }

    /** The lost events are taken to have stood at the first damage. So no sound one moves before a position that a partner has reached. */
    private void copyBlock(int block, DiskFile text, LogbookCopy copy, Consumer<LogbookEvent> left, BitSet lost) throws IOException {
        List<Integer> positions = IntStream.range(block * INDEX_EVERY, (int) Math.min(count, (block + 1L) * INDEX_EVERY))
                .filter(position -> !gaps.get(position)).boxed().toList();
        LogbookLines lines = new LogbookLines(text, offsets.get(block), block + 1 < offsets.size() ? offsets.get(block + 1) : size);
        int sound = 0;
        int beforeDamage = Integer.MAX_VALUE;
        while (lines.next()) {
            if (lines.type() == LogbookLines.Type.EVENT && sound < positions.size()) {
                left.accept(lines.event());
                copy.keep(lines.bytes());
                sound++;
            } else {
                copy.setAside(lines.bytes());
                beforeDamage = Math.min(beforeDamage, sound);
            }
        }
        int first = Math.min(beforeDamage, sound);
        positions.subList(first, first + positions.size() - sound).forEach(lost::set);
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
        for (int i = 0; i < events.size(); i++) {
            index(starts.get(i), events.get(i));
        }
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
        disk.rename(COPY, NAME);
        openAgain();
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
        for (long at = position - position % INDEX_EVERY; at < count; at++) {
            boolean isGap = gaps.get((int) at);
            if (!isGap && !(lines.next() && lines.type() == LogbookLines.Type.EVENT)) {
                throw new IOException("it is damaged at byte " + lines.offset());
            }
            if (at >= position && !batch.offer(isGap ? standIn : lines.text())) {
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
