package sensornet.logbook;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A set of event ids, held as ranges: usually one for each origin, however many events it wrote. Not thread-safe. */
public final class IdSet {
    /** First counter to last, for each origin in the order of its first appearance. */
    private final Map<Long, TreeMap<Long, Long>> origins = new LinkedHashMap<>();
    private int rangeCount;

    public boolean contains(EventId id) {
        return endOfRangeAt(id.origin(), id.counter()) >= id.counter();
    }

    /** The last counter of the range that begins at or before {@code counter}; 0 if there is none. */
    long endOfRangeAt(long origin, long counter) {
        TreeMap<Long, Long> ranges = origins.get(origin);
        Map.Entry<Long, Long> range = ranges == null ? null : ranges.floorEntry(counter);
        return range == null ? 0 : range.getValue();
    }

    public void add(EventId id) {
        add(new IdRange(id.origin(), id.counter(), id.counter()));
    }

    public void add(IdRange range) {
        TreeMap<Long, Long> ranges = origins.computeIfAbsent(range.origin(), origin -> new TreeMap<>());
        rangeCount -= ranges.size();
        long first = range.first();
        long last = range.last();
        for (var touched = ranges.floorEntry(last + 1); touched != null && touched.getValue() >= first - 1;
                touched = ranges.floorEntry(last + 1)) {
            first = Math.min(first, touched.getKey());
            last = Math.max(last, touched.getValue());
            ranges.remove(touched.getKey());
        }
        ranges.put(first, last);
        rangeCount += ranges.size();
    }

    /** The parts of that range that this set lacks, in ascending order. */
    public List<IdRange> missing(IdRange range) {
        List<IdRange> missing = new ArrayList<>();
        long next = Math.max(range.first(), endOfRangeAt(range.origin(), range.first()) + 1);
        TreeMap<Long, Long> ranges = origins.get(range.origin());
        while (next <= range.last()) {
            Map.Entry<Long, Long> held = ranges == null ? null : ranges.higherEntry(next);
            missing.add(new IdRange(range.origin(), next, held == null ? range.last() : Math.min(range.last(), held.getKey() - 1)));
            next = held == null ? range.last() + 1 : held.getValue() + 1;
        }
        return missing;
    }

    /** The oldest origin first. */
    public List<IdRange> ranges() {
        List<IdRange> all = new ArrayList<>(rangeCount);
        origins.forEach((origin, ranges) -> ranges.forEach((first, last) -> all.add(new IdRange(origin, first, last))));
        return all;
    }

    public int rangeCount() {
        return rangeCount;
    }
}
