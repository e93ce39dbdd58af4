package sensornet.catalog;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import sensornet.query.SensorTable.Last;

/**
 * Finds sensors that seem to go on under a new id. A radio thermometer draws a new id with each battery, so a new id of the same model that
 * began when a named one fell silent is likely the same device.
 */
public final class Successions {
    /** A flat battery may be noticed after a holiday. */
    private static final long MAX_GAP_MS = 30 * 24 * 3_600_000L;
    /** The clocks of two receivers may differ. */
    private static final long MAX_OVERLAP_MS = 60_000;
    /** Each costs a look into a file, and beside a road there are thousands of ids of one model. */
    private static final int MAX_CANDIDATES = 8;

    /** The sensor {@code id} is probably the one that is called {@code name}, and had the id {@code before}. */
    public record Suggestion(String id, String name, String before) {
    }

    private Successions() {
    }

    /**
     * @param sensors one entry for each sensor, with the id that spoke last
     * @param firstHeard the time of an id's first reading, in milliseconds since 1970
     */
    public static List<Suggestion> of(Catalog catalog, List<Last> sensors, ToLongFunction<String> firstHeard, Instant now) {
        List<Last> silent = sensors.stream().filter(s -> catalog.names().containsKey(s.id()) && s.quietSince(now) != null).toList();
        if (silent.isEmpty()) {
            return List.of();
        }
        Map<String, List<Last>> unnamed = sensors.stream().filter(s -> !catalog.names().containsKey(s.id()) && s.quietSince(now) == null)
                .collect(Collectors.groupingBy(s -> model(s.id())));
        List<Suggestion> found = new ArrayList<>();
        for (Last old : silent) {
            List<Last> candidates = unnamed.getOrDefault(model(old.id()), List.of());
            for (Last next : candidates.size() > MAX_CANDIDATES ? List.<Last>of() : candidates) {
                long gap = firstHeard.applyAsLong(next.id()) - old.pace().heard();
                if (gap >= -MAX_OVERLAP_MS && gap <= MAX_GAP_MS) {
                    found.add(new Suggestion(next.id(), catalog.name(old.id()), old.id()));
                }
            }
        }
        return found;
    }

    /** The id without its numbers: {@code Nexus-TH-1-181} and {@code Nexus-TH-1-42} are of one model. */
    static String model(String id) {
        return id.replaceAll("(?<=[-_.])(?=\\p{XDigit}*\\d)\\p{XDigit}+(?=[-_.]|$)", "#");
    }
}
