package sensornet.store.log;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.OptionalLong;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.store.Disk;
import sensornet.store.DiskFile;
import sensornet.store.file.SideFile;

/**
 * Appends to the journal the rows that the CSV files have beyond its end, as after a power cut. No checksum proves them, so they get a
 * made-up (stand-in) origin. The journal has no gaps, so later rows move up if one is missing: the rows 53, 54, 56 and 57 become the
 * entries 53 to 56.
 */
final class TailRepair {
    private final CsvPayloads rows;
    /** The number that the next window begins with. */
    private long next;
    /** Whether the number before that has a row. */
    private boolean followsRow;
    /** The last number before the first gap. */
    private long unmoved;

    private TailRepair(Disk disk, long next, boolean followsRow) {
        rows = new CsvPayloads(disk);
        this.next = next;
        this.unmoved = next - 1;
        this.followsRow = followsRow;
    }

    /**
     * Gives the journal's name to a longer file, and returns the last number that has not moved. Empty if there are no such rows.
     *
     * @param wasTorn the journal has lost its last lines, so even a single row can be believed
     */
    static OptionalLong run(Disk disk, DiskFile growing, JournalNumbers numbers, boolean wasTorn) throws IOException {
        long last = numbers.last();
        TailRepair tail = new TailRepair(disk, last + 1, wasTorn || last == 0);
        byte[][] found = tail.nextRows();
        if (found.length == 0 || hasForeignRows(disk, last)) {
            return OptionalLong.empty();
        }
        Identity leader = HoleRepair.standIn(last + 1, numbers.hash() + numbers.views().tag().leader().incarnation(), found);
        try (SideFile file = new SideFile(disk, Journal.NAME)) {
            file.copy(growing, 0);
            JournalLine.format(file.buffer(), JournalLine.THREE_QUANTITIES);
            // A view of their own tells followers that these numbers may stand for other rows than before.
            JournalLine.mark(file.buffer(), new ViewMark(new ViewId(numbers.views().tag().epoch() + 1, leader), last + 1));
            boolean saysFurther = numbers.further();
            for (; found.length > 0; found = tail.nextRows()) {
                Identity standIn = HoleRepair.standIn(last + 1, numbers.hash(), found);
                for (Entries entries : HoleRepair.pack(last + 1, found, payload -> standIn, new HashMap<>())) {
                    if (entries.run().hasFurther() && !saysFurther) {
                        JournalLine.format(file.buffer(), JournalLine.ANY_QUANTITY);
                        saysFurther = true;
                    }
                    JournalLine.entries(file.buffer(), entries);
                }
                last += found.length;
            }
            JournalLine.commit(file.buffer(), last);
            file.finish();
        }
        return OptionalLong.of(tail.unmoved);
    }

    /** Whether a sensor's readings behind {@code last} span more than an hour. Each goes by its own clock, since clocks may differ. */
    static boolean isMoreThanAPowerCut(Journal journal, long last) throws IOException {
        Map<String, LongSummaryStatistics> times = new HashMap<>();
        journal.forEachReading(last + 1, journal.last(),
                (seq, row) -> times.computeIfAbsent(row.sensor(), sensor -> new LongSummaryStatistics()).accept(row.time()));
        return times.values().stream().anyMatch(each -> each.getMax() - each.getMin() > Duration.ofHours(1).toMillis());
    }

    /** Somebody has put a file of another record there if it shares numbers with this one's. One such number may only be damaged. */
    private static boolean hasForeignRows(Disk disk, long last) throws IOException {
        CsvPayloads before = new CsvPayloads(disk);
        before.found(Math.max(0, last - CsvPayloads.WINDOW) + 1, last);
        return before.disputed() > 1;
    }

    static boolean hasRows(Disk disk, long from) throws IOException {
        return new TailRepair(disk, from, true).nextRows().length > 0;
    }

    /** None at the end. A row counts only beside a neighbour: a lone one is an earlier row whose number is damaged. */
    private byte[][] nextRows() throws IOException {
        List<byte[]> believed = new ArrayList<>();
        while (believed.isEmpty() && next < Long.MAX_VALUE) {
            byte[][] found = rows.found(next, Long.MAX_VALUE);
            long behind = next + found.length;
            for (int i = 0; i < found.length; i++) {
                boolean precedesRow = i + 1 < found.length ? found[i + 1] != null : rows.following() == behind;
                if (found[i] != null && (followsRow || precedesRow)) {
                    believed.add(found[i]);
                    unmoved += next + i == unmoved + 1 ? 1 : 0;
                }
                followsRow = found[i] != null;
            }
            next = rows.following();
            followsRow = followsRow && next == behind;
        }
        return believed.toArray(byte[][]::new);
    }
}
