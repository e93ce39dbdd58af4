package sensornet.replication.journal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.model.Standing;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.model.ViewSpan;

/**
 * The numbers of this peer's journal, counting every accepted entry whether it is on disk yet or not (attack F6).
 * Invariants: {@code 0 <= trimmed <= committed <= last}; per origin the counters in the journal ascend, without a gap but where
 * retention has taken readings before they were put in again;
 * the view list ascends in view id and in first. Guarded by the GroupView monitor.
 *
 * <p>See "Safety rules" in docs/internals/protocol.md.
 */
public class JournalState {
    /** A report carries this many of the newest views in full, older ones thinned out (attack F21a). */
    static final int NEWEST_SPANS = 60;

    private long trimmed;
    private long last;
    private long committed;
    /** A function of the journal: the same entries give the same counters (duplicates are final). */
    private final Map<Identity, Long> lastOf = new HashMap<>();
    private ViewList views = new ViewList();
    private long resets;

    public JournalState(JournalSnapshot recovered) {
        reset(recovered);
    }

    /** Takes over what the disk holds after recovery or a cut. */
    public final void reset(JournalSnapshot state) {
        trimmed = state.trimmed();
        last = state.last();
        committed = state.committed();
        lastOf.clear();
        lastOf.putAll(state.lastOf());
        views = new ViewList();
        state.views().forEach(views::add);
        resets++;
    }

    /** Grows with each cut: what was read of the file before one may have another place after it. */
    public long resets() {
        return resets;
    }

    /** The view list; a copy. */
    public List<ViewMark> views() {
        return views.toList();
    }

    /** The entries up to this one are not held any more, because they were older than {@code --keep-for}; 0 if all are held. */
    public long trimmed() {
        return trimmed;
    }

    /** The disk no longer holds the entries up to {@code upTo}. */
    public void onTrimmed(long upTo) {
        trimmed = upTo;
        views.trim(upTo);
    }

    public long last() {
        return last;
    }

    public long committed() {
        return committed;
    }

    /** The origin's highest counter in the journal, 0 if none. */
    public long lastOf(Identity origin) {
        return lastOf.getOrDefault(origin, 0L);
    }

    /** Passes each origin with its {@link #lastOf} to the action. */
    public void forEachOrigin(BiConsumer<Identity, Long> action) {
        lastOf.forEach(action);
    }

    /** Whether an entry has, or had before it expired, a stand-in origin. It looks at every origin. */
    public boolean hasStandIn() {
        return lastOf.keySet().stream().anyMatch(Identity::isStandIn);
    }

    public ViewId tag() {
        return views.tag();
    }

    /** Where the view of the tag begins, 1 without history. */
    public long tagFirst() {
        return views.isEmpty() ? 1 : views.get(views.size() - 1).first();
    }

    /** The view in which entry {@code seq} was ordered; {@code max(1, trimmed) <= seq <= last}. */
    public ViewId viewAt(long seq) {
        int index = indexAt(seq);
        if (index < 0) {
            throw new IllegalStateException("no view for entry " + seq);
        }
        return views.get(index).id();
    }

    /** The last view that begins at or before {@code seq}, -1 if none does. */
    private int indexAt(long seq) {
        return views.indexFrom(seq + 1) - 1;
    }

    public Standing standing() {
        return new Standing(tag(), last);
    }

    /** Whether these are the very next entries, of the journal and of their origin. */
    public boolean continues(Entries entries) {
        return entries.first() == last + 1 && entries.run().firstN() > lastOf(entries.run().origin());
    }

    /** @throws IllegalStateException if the entries are not the very next ones */
    public void append(Entries entries) {
        if (!continues(entries)) {
            throw new IllegalStateException("entries " + entries.first() + ".." + entries.last() + " of "
                    + entries.run().origin() + " n=" + entries.run().firstN() + " do not continue journal last=" + last
                    + " n=" + lastOf(entries.run().origin()));
        }
        if (views.isEmpty()) {
            throw new IllegalStateException("entries " + entries.first() + " outside any view");
        }
        last = entries.last();
        lastOf.put(entries.run().origin(), entries.run().lastN());
    }

    /** @throws IllegalStateException if the mark does not stand at the journal's end or below its tag */
    public void mark(ViewMark mark) {
        if (mark.first() != last + 1 || !mark.id().isAbove(tag())) {
            throw new IllegalStateException("view mark " + mark + " does not continue " + standing());
        }
        views.add(mark);
    }

    /** Raises the commit mark; it never goes down except by a cut. */
    public boolean commit(long upTo) {
        long mark = Math.min(upTo, last);
        if (mark <= committed) {
            return false;
        }
        committed = mark;
        return true;
    }

    /** The view list for another peer: the newest in full, of the older ones every 2nd, 4th, 8th... */
    public List<ViewSpan> spans() {
        List<ViewSpan> newestFirst = new ArrayList<>();
        int step = 1;
        for (int back = 0; back < views.size(); back += step) {
            newestFirst.add(span(views.size() - 1 - back));
            if (newestFirst.size() > NEWEST_SPANS) {
                step *= 2;
            }
        }
        List<ViewSpan> oldestFirst = new ArrayList<>(newestFirst);
        Collections.reverse(oldestFirst);
        return oldestFirst;
    }

    private ViewSpan span(int index) {
        ViewMark mark = views.get(index);
        long end = index + 1 < views.size() ? views.get(index + 1).first() - 1 : last;
        return new ViewSpan(mark.id(), mark.first(), end);
    }

    /**
     * How far this journal and the one with these spans are the same for certain: same (view, seq), same prefix. With
     * thinned-out spans this may be less than the truth, never more.
     */
    public long commonWith(List<ViewSpan> theirs) {
        long common = 0;
        for (ViewSpan other : theirs) {
            ViewSpan mine = spanOf(other);
            if (mine != null) {
                common = Math.max(common, Math.min(mine.end(), other.end()));
            }
        }
        return common;
    }

    /**
     * How far this journal may be the same as the one with these spans: up to the first place at which they show another
     * view. Above {@link #commonWith} only where views were thinned out of them.
     */
    public long possiblyCommonWith(List<ViewSpan> theirs) {
        long possible = theirs.isEmpty() ? 0 : Math.min(last, theirs.get(theirs.size() - 1).end());
        for (ViewSpan other : theirs) {
            if (other.end() < trimmed) {
                continue; // of a view that this list does not name any more
            }
            ViewSpan mine = spanOf(other);
            if (mine == null) {
                possible = Math.min(possible, other.first() - 1);
            } else if (mine.end() != other.end()) {
                possible = Math.min(possible, Math.min(mine.end(), other.end()));
            }
        }
        return possible;
    }

    /** The same view in this journal, or null. */
    private ViewSpan spanOf(ViewSpan other) {
        int low = 0;
        int high = views.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = views.get(middle).id().compareTo(other.id());
            if (order == 0) {
                ViewSpan mine = span(middle);
                return mine.first() == other.first() ? mine : null;
            }
            low = order < 0 ? middle + 1 : low;
            high = order < 0 ? high : middle - 1;
        }
        return null;
    }

    /** The next place to try when the journals turn out to differ below {@code common}: the start of its view, or 0. */
    public long boundaryBelow(long common) {
        int index = indexAt(common);
        return index < 0 ? 0 : views.get(index).first() - 1;
    }
}
