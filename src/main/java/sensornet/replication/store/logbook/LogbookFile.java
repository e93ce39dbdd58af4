package sensornet.replication.store.logbook;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
import sensornet.replication.logbook.EventBatch;
import sensornet.replication.logbook.EventText;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;

/** The append-only file of a peer's logbook. It is created when the first event is written. Not thread-safe. */
public final class LogbookFile implements AutoCloseable {
    public static final String NAME = "logbook";
    /** The name of the file to which damaged lines are moved. */
    public static final String DAMAGED = "logbook.damaged";
    private static final Logger LOG = LoggerFactory.getLogger(LogbookFile.class);
    private static final String COPY = "logbook.tmp";
    private static final int INDEX_EVERY = 64;
    private static final int COPY_BYTES = 64 * 1_024;
    /** No more damaged lines are kept in memory once they reach this length. */
    private static final int MAX_DAMAGED_TEXT = 64 * 1_024;

    private final Disk disk;
    /** The first lines that were damaged at startup. */
    private final StringBuilder damagedText = new StringBuilder();
    /** The byte offset of every {@link #INDEX_EVERY}th event. */
    private final List<Long> offsets = new ArrayList<>();
    /** The positions of events lost to damage since startup. Peers replicate by position, so {@link #filler} fills these gaps. */
    private final BitSet gaps = new BitSet();
    /** The file's first event, which is sent in place of a lost event. Receivers discard it as a duplicate. */
    private String filler;
    /** The open logbook file, or null if it does not exist yet. */
    private DiskFile file;
    private boolean nameIsForced;
    /** The number of bytes and of events that are already synced to disk. */
    private long size;
    private long count;
    private Consumer<String> damageListener = what -> { };

    public LogbookFile(Disk disk) {
        this.disk = disk;
    }

    /** Sets the listener that receives a short message whenever damage is found or repaired. Call this before {@link #open}. */
    public void onDamage(Consumer<String> listener) {
        damageListener = listener;
    }

    /**
     * Reads the file, truncates an unfinished last line, and moves damaged lines to {@link #DAMAGED}. Call once, before any read or write.
     *
     * @param taker receives each event, and returns false for a duplicate
     * @param onLoss creates events that record the number of lost bytes. They replace the damaged lines atomically, so a crash cannot hide
     *     the loss
     */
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
                rememberIfDamaged(lines);
                lost += lines.type() == LogbookLines.Type.DAMAGED ? lines.bytes().length : 0; // Dropping a duplicate loses nothing.
                lost -= number == 0 ? LogbookLines.line(LogbookLines.HEADER).length : 0;
            }
        }
        if (!damaged.isEmpty()) {
            rewrite(damaged, lost > 0 ? onLoss.apply(lost).stream().filter(taker).map(EventText::encode).toList() : List.of());
            LOG.warn("{}: moved {} damaged lines of the logbook to {}; their events come back if another host has them", disk,
                    damaged.cardinality(), DAMAGED);
            damageListener.accept("found damaged lines in its logbook; they are restored if another host has a copy");
        }
        file.truncate(size);
        force(); // These events count as stored from here on, but the previous process may have crashed before syncing them.
    }

    private void rememberIfDamaged(LogbookLines lines) {
        if (lines.type() == LogbookLines.Type.DAMAGED && damagedText.length() < MAX_DAMAGED_TEXT) {
            damagedText.append(new String(lines.bytes(), StandardCharsets.ISO_8859_1));
        }
    }

    /** Returns whether a line that was damaged at startup still shows the checksum or the text of this encoded event. */
    public boolean matchesDamagedLine(String event) {
        return damagedText.indexOf(LogbookLines.prefix(event)) >= 0 || damagedText.indexOf(event) >= 0;
    }

    private void index(long offset, String event) {
        filler = count == 0 ? event : filler;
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
        reopen();
    }

    private void reopen() throws IOException {
        nameIsForced = false;
        DiskFile before = file;
        file = disk.open(NAME);
        before.close();
    }

    /**
     * Scans the whole file, and removes damaged lines. No event moves to an earlier position.
     *
     * @param survivors receives each surviving event if the file was damaged
     * @return whether the file was damaged
     */
    public boolean repair(Consumer<LogbookEvent> survivors) throws IOException {
        if (file == null || count == 0 || isIntact()) {
            return false;
        }
        List<Long> moved = new ArrayList<>();
        BitSet lost = new BitSet();
        long end;
        try (LogbookCopy copy = new LogbookCopy(disk)) {
            DiskFile text = file.salvaged();
            for (int block = 0; block < offsets.size(); block++) {
                moved.add(copy.size());
                copyBlock(block, text, copy, survivors, lost);
            }
            end = copy.size();
            copy.finish();
        }
        reopen();
        Collections.copy(offsets, moved);
        gaps.or(lost);
        size = end;
        LOG.warn("{}: the logbook was damaged, and has lost {} events; they come back from memory or from other hosts", disk,
                lost.cardinality());
        damageListener.accept("repaired a damaged part of its logbook");
        return true;
    }

    /** Returns whether the file is shorter than what was written. Readers cannot detect such a truncation. */
    boolean isTruncated() {
        try {
            return file != null && disk.exists(NAME) && disk.length(NAME) < size;
        } catch (IOException e) {
            return false; // The next write reports the error.
        }
    }

    private boolean isIntact() throws IOException {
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

    /**
     * Copies the intact events of one index block, and adds the lost positions to {@code lost}. All losses are placed at the first damaged
     * line, so that no intact event moves back to a position that another peer has already passed.
     */
    private void copyBlock(int block, DiskFile text, LogbookCopy copy, Consumer<LogbookEvent> survivors, BitSet lost) throws IOException {
        List<Integer> positions = IntStream.range(block * INDEX_EVERY, (int) Math.min(count, (block + 1L) * INDEX_EVERY))
                .filter(position -> !gaps.get(position)).boxed().toList();
        LogbookLines lines = new LogbookLines(text, offsets.get(block), block + 1 < offsets.size() ? offsets.get(block + 1) : size);
        int intact = 0;
        int beforeDamage = Integer.MAX_VALUE;
        if (block == 0) { // The filler is written from memory. If it were lost, partners would get an event that this peer lacks.
            survivors.accept(EventText.decode(filler));
            copy.keep(LogbookLines.line(filler));
            intact++;
        }
        while (lines.next()) {
            if (lines.type() == LogbookLines.Type.EVENT && lines.text().equals(filler)) {
                continue;
            }
            if (lines.type() == LogbookLines.Type.EVENT && intact < positions.size()) {
                survivors.accept(lines.event());
                copy.keep(lines.bytes());
                intact++;
            } else {
                copy.setAside(lines.bytes());
                beforeDamage = Math.min(beforeDamage, intact);
            }
        }
        int first = Math.min(beforeDamage, intact);
        positions.subList(first, first + positions.size() - intact).forEach(lost::set);
    }

    /** How many events are on disk. */
    public long count() {
        return count;
    }

    /** Appends encoded events and syncs them to disk. After an exception, none counts as stored, and the call may be retried. */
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

    /** Restores the file if another program has removed it since the last append. */
    public void keepInPlace() throws IOException {
        if (file != null) {
            prepare();
            force();
        }
    }

    /** Ensures that the file is open, exists under its name, and has no bytes left over from a failed write. */
    private void prepare() throws IOException {
        if (file == null) {
            file = disk.open(NAME);
        }
        if (disk.length(NAME) != file.size()) {
            restore();
        }
        if (file.size() > size) {
            file.truncate(size); // Discard a failed append. Even if only its fsync failed, the bytes cannot be trusted.
        }
    }

    /** Recreates the file from the open handle after another program removed, replaced or extended it. Fails if it was truncated. */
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
        reopen();
        LOG.warn("{}: the logbook was removed or changed by another program, and is written again", disk);
    }

    private void force() throws IOException {
        file.force();
        if (!nameIsForced) {
            disk.forceDirectory();
            nameIsForced = true;
        }
    }

    /** Returns one {@link EventBatch} of encoded events, starting at {@code position}, which must be less than {@link #count}. */
    public List<String> read(long position) throws IOException {
        EventBatch batch = new EventBatch();
        LogbookLines lines = new LogbookLines(file, offsets.get((int) (position / INDEX_EVERY)), size);
        for (long at = position - position % INDEX_EVERY; at < count; at++) {
            boolean isGap = gaps.get((int) at);
            if (!isGap && !(lines.next() && lines.type() == LogbookLines.Type.EVENT)) {
                throw new IOException("it is damaged at byte " + lines.offset());
            }
            if (at >= position && !batch.offer(isGap ? filler : lines.text())) {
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
