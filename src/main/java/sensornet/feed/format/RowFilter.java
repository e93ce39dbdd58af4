package sensornet.feed.format;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import sensornet.base.text.MomentText;
import sensornet.feed.CommittedReading;
import sensornet.feed.CommittedReading.Value;
import sensornet.model.payload.Ids;
import sensornet.model.payload.QuantityNames;

/**
 * Selects delivered rows. A condition that is empty or null selects all.
 *
 * @param since rows of that time and later
 * @param until rows before that time
 * @param quantities rows with one of them, without their other quantities
 */
public record RowFilter(Set<String> sensors, Instant since, Instant until, Set<String> quantities) {
    private static final int FIRST_QUANTITY = 3;

    /**
     * Reads what a user wrote.
     *
     * @param since see {@link MomentText}; null for none
     * @throws IllegalArgumentException one line that begins with the name of the field: {@code since ...}
     */
    public static RowFilter parse(Collection<String> sensors, String since, String until, Collection<String> quantities) {
        for (String sensor : sensors) {
            check(Ids.isId(sensor), "sensor", sensor, "the id of a sensor");
        }
        for (String name : quantities) {
            check(QuantityNames.isName(name) || QuantityNames.COLUMNS.indexOf(name) >= FIRST_QUANTITY, "quantity", name,
                    "the name of a quantity such as co2_ppm");
        }
        RowFilter filter = new RowFilter(Set.copyOf(sensors), time("since", since), time("until", until), Set.copyOf(quantities));
        check(filter.since == null || filter.until == null || filter.since.isBefore(filter.until), "until", until,
                "later than 'since' (a date without a time means 00:00)");
        return filter;
    }

    private static void check(boolean good, String field, String value, String must) {
        if (!good) {
            throw new IllegalArgumentException(field + " must be " + must + ", but is '" + value.replaceAll("\\p{C}", "?") + "'");
        }
    }

    private static Instant time(String field, String text) {
        return text == null ? null : MomentText.parse(field, text, ZoneOffset.UTC, Instant.now());
    }

    /** Whether it selects every row. */
    public boolean isAll() {
        return sensors.isEmpty() && since == null && until == null && quantities.isEmpty();
    }

    /** Whether it selects that quantity. */
    public boolean hasQuantity(String name) {
        return quantities.isEmpty() || quantities.contains(name);
    }

    /** The selected part of a reading; null if nothing is selected. */
    public CommittedReading apply(CommittedReading reading) {
        if (!sensors.isEmpty() && !sensors.contains(reading.sensor()) || !isInTime(reading)) {
            return null;
        }
        if (quantities.isEmpty()) {
            return reading;
        }
        List<Value> some = reading.values().stream().filter(value -> quantities.contains(value.quantity())).toList();
        return some.isEmpty() ? null : reading.with(some);
    }

    private boolean isInTime(CommittedReading reading) {
        if (since == null && until == null) {
            return true;
        }
        long millis = reading.millis();
        if (millis == CommittedReading.NO_TIME) {
            return false; // there is no such day
        }
        boolean atAnEnd = since != null && millis == since.toEpochMilli() || until != null && millis == until.toEpochMilli();
        Instant at = atAnEnd ? OffsetDateTime.parse(reading.timestamp()).toInstant() : Instant.ofEpochMilli(millis);
        return (since == null || !at.isBefore(since)) && (until == null || at.isBefore(until));
    }
}
