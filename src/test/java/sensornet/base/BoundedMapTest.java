package sensornet.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BoundedMapTest {
    @Test
    void aFullMapForgetsWhatWasPutInFirst() {
        Map<String, Integer> map = BoundedMap.of(2);
        map.put("a", 1);
        map.put("b", 2);
        map.put("a", 3);
        map.put("c", 4);
        assertEquals(List.of("b", "c"), List.copyOf(map.keySet()));
    }

    @Test
    void fullLruMapForgetsTheLeastRecentlyUsedEntry() {
        Map<String, Integer> map = BoundedMap.lru(2);
        map.put("a", 1);
        map.put("b", 2);
        map.get("a");
        map.put("c", 3);
        assertEquals(List.of("a", "c"), List.copyOf(map.keySet()));
    }
}
