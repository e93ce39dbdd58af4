package sensornet.sensor.imports.plan;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import sensornet.sensor.imports.cell.DateOrder;
import sensornet.sensor.imports.cell.Stamp;

/** Collects what the dates of a column show about their order: 13/02/2025 exists only with the day first, and 03/02/2025 either way. */
final class DateEvidence {
    /** The result of parsing the column's dates in one candidate order. */
    private static final class Trial {
        private long impossible;
        /** The sum of the absolute differences between consecutive dates, in days. */
        private long jumpDays;
        private LocalDate previous;
        private LocalDate latest = LocalDate.MIN;
    }

    private final Map<DateOrder, Trial> trials = new EnumMap<>(DateOrder.class);
    private Stamp previous;
    /** The first collected date whose first two numbers differ, such as 03/02/2025, or null if there is none. */
    private String ambiguous;
    private String example;
    private long dates;

    DateEvidence() {
        Arrays.stream(DateOrder.values()).forEach(order -> trials.put(order, new Trial()));
    }

    void add(Stamp stamp, String cell) {
        if (stamp.form() == Stamp.Form.CERTAIN || repeatsPreviousDate(stamp)) {
            return;
        }
        previous = stamp;
        if (trials.keySet().stream().allMatch(order -> stamp.date(order) == null)) {
            return; // A date such as 00/00/0000 is invalid in every order, so it proves nothing.
        }
        dates++;
        example = example == null ? cell : example;
        ambiguous = ambiguous == null && stamp.first() != stamp.second() ? cell : ambiguous;
        trials.forEach((order, trial) -> {
            LocalDate date = stamp.date(order);
            if (date == null) {
                trial.impossible++;
            } else {
                trial.jumpDays += trial.previous == null ? 0 : Math.abs(date.toEpochDay() - trial.previous.toEpochDay());
                trial.previous = date;
                trial.latest = date.isAfter(trial.latest) ? date : trial.latest;
            }
        });
    }

    private boolean repeatsPreviousDate(Stamp stamp) {
        return previous != null && previous.first() == stamp.first() && previous.second() == stamp.second()
                && previous.third() == stamp.third();
    }

    /** Whether any valid date has a format that leaves the order open, like 03/02/2025 but unlike 2025-02-03. */
    boolean matters() {
        return dates > 0;
    }

    boolean dayAndMonthDiffer() {
        return ambiguous != null;
    }

    String example() {
        return ambiguous != null ? ambiguous : example;
    }

    /** Returns the character between day, month and year, such as '/'. */
    char separator() {
        return previous.mark();
    }

    /** Returns the orders in which all the collected dates are valid. */
    List<DateOrder> possible() {
        return trials.keySet().stream().filter(order -> trials.get(order).impossible == 0).toList();
    }

    long jumpDays(DateOrder order) {
        return trials.get(order).jumpDays;
    }

    LocalDate latest(DateOrder order) {
        return trials.get(order).latest;
    }
}
