package sensornet.replication.store.journal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sensornet.model.Base;
import sensornet.model.Identity;
import sensornet.model.ViewMark;
import sensornet.replication.store.disk.Bytes;

/** The first lines of a file that does not begin with entry 1: the {@link Base}, and the view list up to there. */
final class JournalHead {
    private final Map<Identity, Long> lastOf = new HashMap<>();
    private final List<ViewMark> views = new ArrayList<>();
    private Base base;

    /** Takes the next line. False if it does not belong to a head. */
    boolean take(JournalLine line) {
        switch (line.kind) {
            case JournalLine.ORIGIN -> lastOf.put(line.toIdentity(), line.first);
            case JournalLine.VIEW -> views.add(line.toMark(line.toIdentity()));
            case JournalLine.BASE -> {
                base = line.toBase(lastOf);
                return line.count == lastOf.size();
            }
            default -> {
                return line.kind == JournalLine.FORMAT;
            }
        }
        return true;
    }

    /** Null until the head is complete. */
    Base base() {
        return base;
    }

    /** The view list up to the base, without the item that the base names. */
    List<ViewMark> views() {
        return views;
    }

    /** @param views the view list up to the base, with or without the item that the base names */
    static void write(Bytes out, Base base, List<ViewMark> views) {
        JournalLine.format(out, JournalLine.WITH_BASE);
        base.lastOf().forEach((origin, n) -> JournalLine.origin(out, origin, n));
        for (ViewMark mark : views) {
            if (!mark.equals(base.view())) {
                JournalLine.mark(out, mark);
            }
        }
        JournalLine.base(out, base);
    }
}
