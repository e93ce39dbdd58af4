package sensornet.store.log;

import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.store.Disk;
import sensornet.store.DiskFile;
import sensornet.store.file.SideFile;
import sensornet.store.log.Holes.Hole;

/**
 * Adds the rows that the CSV files have beyond the end of the journal. Nothing tells their origins, so another journal with the same
 * readings would not recognise them: this is only for a host that has always been alone. Behind a row that is lost, the numbers move up.
 */
final class TailRepair {
    private TailRepair() {
    }

    /** Gives the journal's name to a longer file. False if there are no such rows. */
    static boolean run(Disk disk, DiskFile growing, JournalNumbers numbers) throws IOException {
        CsvPayloads rows = new CsvPayloads(disk);
        long last = numbers.last();
        byte[][] found = sound(rows, last + 1);
        if (found.length == 0) {
            return false;
        }
        Identity origin = new Identity(Refill.STAND_IN, numbers.hash());
        Attribution attribution = new Attribution(numbers.origins().toMap());
        Hole open = new Hole(0, 0, 0, last + 1, Long.MAX_VALUE, new HashMap<>(), Map.of());
        try (SideFile file = new SideFile(disk, Journal.NAME)) {
            file.copy(growing, 0);
            JournalLine.format(file.buffer(), JournalLine.THREE_QUANTITIES);
            // A view of their own tells followers that these numbers may stand for other rows than before.
            JournalLine.mark(file.buffer(), new ViewMark(new ViewId(numbers.views().tag().epoch() + 1, origin), last + 1));
            boolean saysFurther = numbers.further();
            for (long next = last + 1; found.length > 0; found = sound(rows, next)) {
                List<Entries> runs = attribution.runs(open, last + 1, found, origin);
                for (Entries entries : runs) {
                    if (entries.run().hasFurther() && !saysFurther) {
                        JournalLine.format(file.buffer(), JournalLine.ANY_QUANTITY);
                        saysFurther = true;
                    }
                    JournalLine.entries(file.buffer(), entries);
                }
                last += found.length;
                next += CsvPayloads.WINDOW;
            }
            JournalLine.commit(file.buffer(), last);
            file.finish();
        }
        return true;
    }

    private static byte[][] sound(CsvPayloads rows, long from) throws IOException {
        return Arrays.stream(rows.found(from, Long.MAX_VALUE)).filter(Objects::nonNull).toArray(byte[][]::new);
    }
}
