package sensornet.replication.store.logbook;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import sensornet.replication.logbook.EventText;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.store.disk.DiskFile;

/** Reads a logbook file backwards in blocks, so that the cost of finding the newest events does not grow with the file. */
final class LastEvents {
    /** The block size in bytes, which exceeds the length of any valid line. */
    private static final int BLOCK = EventText.MAX_LENGTH + 1_024;

    private LastEvents() {
    }

    /** Returns the last {@code limit} matching events between two offsets, in file order. Both offsets must be line boundaries. */
    static List<LogbookEvent> of(DiskFile file, long from, long to, Predicate<LogbookEvent> wanted, int limit) throws IOException {
        Deque<LogbookEvent> found = new ArrayDeque<>();
        long end = Math.min(to, file.size());
        while (end > from && found.size() < limit) {
            long start = Math.max(from, end - BLOCK);
            LogbookLines lines = new LogbookLines(file, start, end);
            // The first line may be partial, so leave it for the next pass. If it fills the whole block, it is invalid and is skipped.
            long cut = start > from && lines.next() ? start + lines.bytes().length : start;
            end = cut < end ? cut : start;
            List<LogbookEvent> block = new ArrayList<>();
            while (lines.next()) {
                if (lines.type() == LogbookLines.Type.EVENT) {
                    block.add(lines.event());
                }
            }
            for (int i = block.size() - 1; i >= 0 && found.size() < limit; i--) {
                if (wanted.test(block.get(i))) {
                    found.addFirst(block.get(i));
                }
            }
        }
        return List.copyOf(found);
    }
}
