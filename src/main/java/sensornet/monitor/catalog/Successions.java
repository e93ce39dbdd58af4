package sensornet.monitor.catalog;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import sensornet.monitor.query.SensorTable.Last;

/**
 * Finds sensors that appear to continue under a new id. A radio thermometer picks a new id at each battery change, so a new id of the same
 * model that appears after a named one falls silent is probably the same device.
 */
public final class Successions {
    /** The longest gap between the old and the new id. It is generous, since a flat battery may go unnoticed during a holiday. */
    private static final long MAX_GAP_MS = 30 * 24 * 3_600_000L;
    /** The longest overlap of the old and the new id, which allows for clock skew between two receivers. */
    private static final long MAX_OVERLAP_MS = 60_000;
    /**
     * Nothing is suggested for a device model with more unnamed ids than this. Checking an id costs a file read, and a radio receiver can
     * pick up thousands of ids from the tyre sensors of passing cars.
     */
    private static final int MAX_CANDIDATES = 8;

    /** A suggestion that {@code id} is the new id of the sensor {@code name}, whose previous id is {@code before}. */
    public record Suggestion(String id, String name, String before) {
    }

    private Successions() {
    }

    /**
     * Pairs each named sensor that has gone silent with the unnamed ids that may be the same device.
     *
     * @param sensors one entry per sensor, with the id that reported last
     * @param firstHeard returns the time of an id's first reading, in milliseconds since the epoch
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

    /** Masks the numbers in an id, so that {@code Nexus-TH-1-181} and {@code Nexus-TH-1-42} give the same model. */
    static String model(String id) {
        return id.replaceAll("(?<=[-_.])(?=\\p{XDigit}*\\d)\\p{XDigit}+(?=[-_.]|$)", "#");
    }
}
