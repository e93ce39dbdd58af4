package sensornet.replication.journal;

import java.util.ArrayList;
import java.util.List;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;

/**
 * The journal's view list: ids and first sequence numbers ascend, both strictly. An item of which a later view left no entries is
 * merged away, so the list grows with views that ordered something, and not with elections.
 */
public final class ViewList {
    private final List<ViewMark> marks = new ArrayList<>();

    public void add(ViewMark mark) {
        if (mark.id().isAbove(tag())) {
            while (anyAbove(mark.first() - 1)) {
                marks.remove(marks.size() - 1);
            }
            marks.add(mark);
        } else {
            insert(mark);
        }
    }

    /** Not in order: no journal of a healthy peer has such an item. */
    private void insert(ViewMark mark) {
        marks.removeIf(m -> mark.id().isAbove(m.id()) && m.first() >= mark.first());
        int at = marks.size();
        while (at > 0 && !mark.id().isAbove(marks.get(at - 1).id())) {
            at--;
        }
        boolean known = at < marks.size() && marks.get(at).first() <= mark.first();
        if (!known) {
            marks.removeIf(m -> m.id().equals(mark.id()));
            marks.add(at, mark);
        }
    }

    public boolean contains(ViewMark mark) {
        int at = indexFrom(mark.first());
        return at < marks.size() && marks.get(at).equals(mark);
    }

    public boolean isEmpty() {
        return marks.isEmpty();
    }

    /** The last item's id. */
    public ViewId tag() {
        return marks.isEmpty() ? ViewId.NONE : marks.get(marks.size() - 1).id();
    }

    /** Drops the items with {@code first > to}. */
    public void cut(long to) {
        marks.subList(indexFrom(to + 1), marks.size()).clear();
    }

    /** The item under which entry {@code seq} was ordered, null if there is none. */
    public ViewMark under(long seq) {
        int after = indexFrom(seq + 1);
        return after == 0 ? null : marks.get(after - 1);
    }

    /** Drops the items below the one under which entry {@code seq} was ordered. */
    public void trim(long seq) {
        marks.subList(0, indexUnder(seq)).clear();
    }

    /** The items that {@link #trim} would leave. */
    public List<ViewMark> from(long seq) {
        return List.copyOf(marks.subList(indexUnder(seq), marks.size()));
    }

    private int indexUnder(long seq) {
        return Math.max(0, indexFrom(seq + 1) - 1);
    }

    /** Whether there are items with {@code first > seq}. */
    public boolean anyAbove(long seq) {
        return !marks.isEmpty() && marks.get(marks.size() - 1).first() > seq;
    }

    /** The items with {@code from <= first <= to}. */
    public List<ViewMark> between(long from, long to) {
        return List.copyOf(marks.subList(indexFrom(from), indexFrom(to + 1)));
    }

    int size() {
        return marks.size();
    }

    ViewMark get(int index) {
        return marks.get(index);
    }

    /** How many items have {@code first < seq}. Asked for every run that is read. */
    int indexFrom(long seq) {
        int low = 0;
        int high = marks.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (marks.get(middle).first() < seq) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    public List<ViewMark> toList() {
        return List.copyOf(marks);
    }
}
