package sensornet.store.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import sensornet.model.Base;
import sensornet.model.ViewMark;
import sensornet.store.Disk;
import sensornet.store.DiskFile;
import sensornet.store.file.LineScanner;
import sensornet.store.log.SealedFiles.Part;

/**
 * Reconstructs the first lines of a journal file when they are damaged. Those lines, the {@link JournalHead}, sum up all entries before
 * the file: their number, their running hash, and the counter of each origin. The same can be worked out by reading the sealed files that
 * come before it.
 */
final class Heads {
    private Heads() {
    }

    /**
     * The head for a growing file.
     *
     * @param base null if the file begins with entry 1
     * @param known has the views up to there, and whether there are further quantities
     * @param begin where the lines behind the old head begin, or 0 if that cannot be told
     */
    record Head(Base base, JournalNumbers known, long begin) {
    }

    /**
     * What the sound lines of a damaged growing file say, up to its first sound run.
     *
     * @param begin as in {@link Head}
     * @param first the first entry of that run; 0 if there is none
     */
    private record Remains(long begin, long first, List<ViewMark> views) {
    }

    /**
     * A new head for a damaged growing file. It sums up as much as the sealed files have before the file's first sound run. Null if the
     * file has no sound run, or if what comes before it is damaged too.
     */
    static Head ofGrowing(Disk disk, DiskFile text) throws IOException {
        Remains remains = remainsOf(text);
        long first = remains.first();
        Base base = new BaseFile(disk).read();
        base = base != null && base.seq() < first ? base : null;
        JournalNumbers known = new JournalNumbers(1);
        long last = base == null ? 0 : base.seq();
        for (Part part : SealedFiles.among(disk.list())) {
            if (part.last() < first && part.last() > last) {
                last = part.last();
                try (SealedFile file = open(disk, part)) {
                    base = add(file, known);
                } catch (SealedFile.Damage e) {
                    base = at(disk, last + 1); // the file is repaired later; its views are those that the old head still names
                }
            }
        }
        remains.views().forEach(known.views()::add);
        boolean needsBase = remains.begin() > 0 || last > 0;
        if (first == 0 || (needsBase && base == null)) {
            return null;
        }
        return new Head(base, known, remains.begin());
    }

    private static Remains remainsOf(DiskFile text) throws IOException {
        JournalLine line = new JournalLine();
        long begin = 0;
        List<ViewMark> views = new ArrayList<>();
        for (LineScanner lines = new LineScanner(text, 0); lines.next(); ) {
            if (!line.parse(lines.buf, lines.from, lines.to)) {
                continue;
            }
            if (line.kind == JournalLine.BASE) {
                begin = lines.nextOffset();
            } else if (line.kind == JournalLine.VIEW) {
                views.add(line.toMark(line.toIdentity()));
            } else if (line.kind == JournalLine.ENTRIES && line.first != 0) {
                return new Remains(begin, line.first, views);
            }
        }
        return new Remains(begin, 0, views);
    }

    /** What comes before the sealed file that begins there: its head says that, or else the file before it. Null if neither can be read. */
    static Base before(Disk disk, long first) throws IOException {
        Base head = at(disk, first);
        List<Part> previous = SealedFiles.among(disk.list()).stream().filter(each -> each.last() == first - 1).toList();
        if (head != null || previous.isEmpty()) {
            return head;
        }
        try (SealedFile file = open(disk, previous.get(0))) {
            return add(file, new JournalNumbers(1));
        } catch (SealedFile.Damage e) {
            return null;
        }
    }

    /** The head of the sealed file that begins with that entry; null if there is none, or if it is damaged. */
    static Base at(Disk disk, long first) throws IOException {
        Part part = SealedFiles.among(disk.list()).stream().filter(each -> each.first() == first).findAny().orElse(null);
        try (SealedFile file = part == null ? null : open(disk, part)) {
            return file == null ? null : file.base();
        } catch (SealedFile.Damage e) {
            return null;
        }
    }

    /** Adds the views of the file to {@code known}, and whether it has further quantities. Returns what comes before the next file. */
    static Base add(SealedFile file, JournalNumbers known) throws IOException {
        Base before = file.base();
        if (before != null) {
            known.views().add(before.view()); // of the first file: that view may have begun before it, in one that is trimmed
        }
        BaseCount count = new BaseCount(before);
        JournalLine line = new JournalLine();
        for (LineScanner lines = new LineScanner(file, file.begin()); lines.nextOffset() < file.size(); ) {
            JournalLines.read(lines, line);
            if (line.kind == JournalLine.VIEW) {
                known.views().add(line.toMark(line.toIdentity()));
            } else {
                known.lookForFurther(line);
                count.add(line, Long.MAX_VALUE);
            }
        }
        return count.toBase(known.views().under(count.seq()));
    }

    static SealedFile open(Disk disk, Part part) throws IOException {
        return SealedFiles.read(disk.open(part.name()), part, true);
    }
}
