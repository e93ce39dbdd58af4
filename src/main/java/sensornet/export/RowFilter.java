package sensornet.export;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import sensornet.payload.Ids;
import sensornet.payload.QuantityNames;
import sensornet.query.Moments;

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
     * @param since see {@link Moments}; null for none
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
                "after since (a day alone means its beginning)");
        return filter;
    }

    private static void check(boolean good, String field, String value, String must) {
        if (!good) {
            throw new IllegalArgumentException(field + " must be " + must + ", and is '" + value.replaceAll("\\p{C}", "?") + "'");
        }
    }

    private static Instant time(String field, String text) {
        return text == null ? null : Moments.parse(field, text);
    }

    /** Whether it selects every row. */
    public boolean isAll() {
        return sensors.isEmpty() && since == null && until == null && quantities.isEmpty();
    }

    /** Whether it selects that quantity. */
    public boolean hasQuantity(String name) {
        return quantities.isEmpty() || quantities.contains(name);
    }

    /** The selected part of a row, see {@link RowFormat}; null if nothing is selected. */
    public String[] apply(String[] row) {
        if (!sensors.isEmpty() && !sensors.contains(row[2]) || !isInTime(row[1])) {
            return null;
        }
        return quantities.isEmpty() ? row : withoutOthers(row);
    }

    private boolean isInTime(String timestamp) {
        if (since == null && until == null) {
            return true;
        }
        try {
            Instant at = OffsetDateTime.parse(timestamp).toInstant();
            return (since == null || !at.isBefore(since)) && (until == null || at.isBefore(until));
        } catch (DateTimeException e) {
            return false; // there is no such day
        }
    }

    private String[] withoutOthers(String[] row) {
        List<String> some = new ArrayList<>(List.of(row).subList(0, FIRST_QUANTITY));
        boolean any = false;
        for (int i = FIRST_QUANTITY; i < row.length; i++) {
            boolean wanted = quantities.contains(RowFormat.name(row, i));
            any |= wanted && !RowFormat.value(row, i).isEmpty();
            if (wanted || i < RowFormat.COLUMNS.size()) {
                some.add(wanted ? row[i] : "");
            }
        }
        return any ? some.toArray(String[]::new) : null;
    }
}
