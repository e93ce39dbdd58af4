package sensornet.base;

import java.util.LinkedHashMap;
import java.util.Map;

/** Maps that stay small whatever others send: when one is full, its oldest entry makes room. */
public final class BoundedMap {
    private BoundedMap() {
    }

    /**
     * An empty map, not safe for several threads. Putting a key in again does not make it younger: remove it first.
     *
     * @param capacity how many entries it holds at most, above 0
     */
    public static <K, V> Map<K, V> of(int capacity) {
        return create(capacity, false);
    }

    /** Like {@link #of}, but getting or putting a key makes it the youngest, so the least recently used entry makes room. */
    public static <K, V> Map<K, V> lru(int capacity) {
        return create(capacity, true);
    }

    private static <K, V> Map<K, V> create(int capacity, boolean isAccessOrder) {
        return new LinkedHashMap<>(16, 0.75f, isAccessOrder) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > capacity;
            }
        };
    }
}
