package sensornet.store.log;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import sensornet.model.Base;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.store.Disk;
import sensornet.store.DiskFile;
import sensornet.store.file.Bytes;
import sensornet.store.file.LineScanner;
import sensornet.store.file.SideFile;
import sensornet.store.log.Heads.Head;
import sensornet.store.log.Holes.Hole;

/** Writes a damaged growing file anew, at a start. What it cannot repair it leaves as it is, and the journal then ends there. */
final class GrowingRepair extends Refill {
    enum Result {
        NOT_REPAIRED,
        /** Each hole was one line, and is filled with a line of the same length. */
        EXACT,
        /** A view, or entries that had no rows yet, may be lost. */
        INEXACT
    }

    private final SideFile file;
    private final DiskFile old;
    /** The last entry before this file. */
    private final long start;
    private ViewId view;
    private boolean saysFurther;
    /** The end of the newest hole. It has its row, so it was committed. */
    private long shown;
    private boolean isExact = true;
    private boolean isRefuted;

    private GrowingRepair(Disk disk, Base before, SideFile file, DiskFile old) throws IOException {
        super(disk, before);
        this.file = file;
        this.old = old;
        start = last();
        view = before == null ? ViewId.NONE : before.view().id();
    }

    /** @param numbers of the lines before the first damage */
    static Result run(Disk disk, JournalNumbers numbers) throws IOException {
        try (DiskFile text = disk.open(Journal.NAME)) {
            boolean lacksHead = numbers.last() == 0;
            Head head = lacksHead ? Heads.ofGrowing(disk, text) : new Head(numbers.startBase(), numbers, numbers.begin());
            if (head == null) {
                return Result.NOT_REPAIRED;
            }
            Holes found = Holes.in(text, head.begin(), head.base() == null ? 0 : head.base().seq(), null);
            List<Hole> holes = fillable(disk, found.all());
            if (holes.isEmpty() && (!lacksHead || head.begin() == 0)) {
                return Result.NOT_REPAIRED;
            }
            try (SideFile file = new SideFile(disk, Journal.NAME)) {
                GrowingRepair repair = new GrowingRepair(disk, head.base(), file, text);
                long end = found.endWith(holes.size());
                repair.writeHead(head);
                repair.run(text, head.begin(), end, holes);
                if (repair.isRefuted) {
                    return Result.NOT_REPAIRED;
                }
                file.copy(text, end);
                file.finish();
                return repair.isExact ? Result.EXACT : Result.INEXACT;
            }
        }
    }

    private void writeHead(Head head) throws IOException {
        if (head.base() != null) {
            JournalHead.write(file.buffer(), head.base(), head.known().views().between(1, head.base().seq()));
        }
        if (head.known().further()) {
            sayFurther();
        }
    }

    private void sayFurther() throws IOException {
        if (!saysFurther) {
            JournalLine.format(file.buffer(), JournalLine.ANY_QUANTITY);
            saysFurther = true;
        }
    }

    @Override
    void onOther(JournalLine line, LineScanner text) throws IOException {
        if (line.kind == JournalLine.FORMAT && line.first == JournalLine.WITH_BASE && last() == start || Holes.isOfHead(line, start)) {
            return;
        }
        view = line.kind == JournalLine.VIEW ? line.toMark(line.toIdentity()).id() : view;
        saysFurther |= line.kind == JournalLine.FORMAT && line.first == JournalLine.ANY_QUANTITY;
        file.buffer().put(text.buf, text.from, text.to).put('\n');
    }

    /**
     * Journals count as equal wherever they name the same view. A view may have begun in the hole, so what follows must not pass for
     * a part of the one before. It gets a view that no other journal has, just above that one and so below every later one.
     */
    @Override
    void onHole(Hole hole, List<Entries> first) throws IOException {
        shown = hole.to();
        if (!fits(hole, first)) {
            isExact = false;
            Identity leader = view.isNone() ? new Identity(STAND_IN, 0) : view.leader();
            view = new ViewId(Math.max(1, view.epoch()), new Identity(leader.id(), leader.incarnation() + old.size() + hole.from()));
            JournalLine.mark(file.buffer(), new ViewMark(view, hole.from()));
        } else if (!first.isEmpty()) {
            isRefuted |= refutes(hole, first.get(0));
        }
    }

    /**
     * Whether the damaged line shows that a row is damaged too: it begins as the new line does, but has other readings and another
     * checksum. Such a row must not take the place of a sound one on another host.
     */
    private boolean refutes(Hole hole, Entries run) throws IOException {
        Bytes line = new Bytes(1_024);
        JournalLine.entries(line, run);
        LineScanner was = new LineScanner(old, hole.start());
        if (!was.next() || was.to - was.from != line.size - 1) {
            return false;
        }
        int readings = line.size - 1 - run.run().size();
        return !differ(was, line, JournalLine.CHECKSUM - 1, readings) && differ(was, line, 0, JournalLine.CHECKSUM)
                && differ(was, line, readings, line.size - 1);
    }

    private static boolean differ(LineScanner one, Bytes other, int from, int to) {
        return !Arrays.equals(one.buf, one.from + from, one.from + to, other.buf, from, to);
    }

    /** Whether the hole has no room for anything else. */
    private static boolean fits(Hole hole, List<Entries> runs) {
        Bytes line = new Bytes(1_024);
        if (runs.isEmpty()) {
            JournalLine.commit(line, hole.to());
            return hole.bytes() <= line.size;
        }
        JournalLine.entries(line, runs.get(0));
        return runs.get(0).last() == hole.to() && line.size == hole.bytes();
    }

    @Override
    void write(Entries entries) throws IOException {
        if (entries.run().hasFurther()) {
            sayFurther();
        }
        JournalLine.entries(file.buffer(), entries);
        if (entries.last() == shown) {
            JournalLine.commit(file.buffer(), shown);
        }
    }
}
