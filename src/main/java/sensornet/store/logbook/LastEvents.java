package sensornet.store.logbook;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import sensornet.logbook.EventText;
import sensornet.logbook.LogbookEvent;
import sensornet.store.DiskFile;

/** Reads a logbook file from its end, a block at a time, so that the newest events cost the same however long it is. */
final class LastEvents {
    /** Longer than any sound line. */
    private static final int BLOCK = EventText.MAX_LENGTH + 1_024;

    private LastEvents() {
    }

    /** The last wanted events between two offsets at which lines begin, in the order of the file. */
    static List<LogbookEvent> of(DiskFile file, long from, long to, Predicate<LogbookEvent> wanted, int most) throws IOException {
        Deque<LogbookEvent> found = new ArrayDeque<>();
        long end = Math.min(to, file.size());
        while (end > from && found.size() < most) {
            long start = Math.max(from, end - BLOCK);
            LogbookLines lines = new LogbookLines(file, start, end);
            // The block may begin within a line, which is left to the next block. A piece that fills it is part of no sound line.
            long cut = start > from && lines.next() ? start + lines.bytes().length : start;
            end = cut < end ? cut : start;
            List<LogbookEvent> block = new ArrayList<>();
            while (lines.next()) {
                if (lines.type() == LogbookLines.Type.EVENT) {
                    block.add(lines.event());
                }
            }
            for (int i = block.size() - 1; i >= 0 && found.size() < most; i--) {
                if (wanted.test(block.get(i))) {
                    found.addFirst(block.get(i));
                }
            }
        }
        return List.copyOf(found);
    }
}
