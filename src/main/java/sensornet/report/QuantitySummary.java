package sensornet.report;

import java.util.List;
import sensornet.export.table.CellText;
import sensornet.export.table.Exclusions;
import sensornet.export.table.NamedSensor;
import sensornet.export.table.QuantityTitle;
import sensornet.report.Excursions.Ending;
import sensornet.report.HeldValues.Held;

/** Works out everything about one quantity of a sensor, from its readings in the order of time. */
final class QuantitySummary {
    private final NamedSensor sensor;
    private final String quantity;
    private final ReportPeriod period;
    private final AllowedRange range;
    private final boolean isTemperature;
    private final Figures total;
    private final List<Figures> days;
    private final Envelope envelope;
    private final Excursions excursions;
    private final HeldValues held = new HeldValues(this::hold);
    /** Two of each, because the time that a reading holds is known only some readings later. */
    private final Exclusions excludedReadings;
    private final Exclusions excludedTime;
    private int readingDay;
    private int holdDay;
    private int decimals;
    private long readingsAfter;
    private double excludedMin = Double.POSITIVE_INFINITY;
    private double excludedMax = Double.NEGATIVE_INFINITY;

    QuantitySummary(NamedSensor sensor, String quantity, ReportPeriod period, AllowedRange range, int mostExcursions) {
        this.sensor = sensor;
        this.quantity = quantity;
        this.period = period;
        this.range = range;
        isTemperature = quantity.contains("temp") && quantity.endsWith("_c");
        total = new Figures(period.length());
        days = period.days().stream().map(day -> new Figures(day.length())).toList();
        envelope = new Envelope(period);
        excursions = new Excursions(mostExcursions);
        excludedReadings = new Exclusions(sensor);
        excludedTime = new Exclusions(sensor);
    }

    /** Readings around the period are needed too: they tell the value at its beginning, and the sensor's pace. */
    void add(long time, double value) {
        held.add(time, value);
        readingsAfter += time >= period.to() ? 1 : 0;
        if (!period.contains(time)) {
            return;
        }
        while (time >= period.days().get(readingDay).to()) {
            readingDay++;
        }
        decimals = CellText.decimals(value, decimals);
        if (excludedReadings.contains(time)) {
            days.get(readingDay).excludedReading();
            total.excludedReading();
            excludedMin = Math.min(excludedMin, value);
            excludedMax = Math.max(excludedMax, value);
        } else {
            days.get(readingDay).reading(time, value);
            total.reading(time, value);
        }
    }

    /** Whether later readings can no longer change anything. */
    boolean isComplete() {
        return readingsAfter > 4 * HeldValues.NEIGHBOURS; // some may have one time
    }

    void finish(long now) {
        held.finish(now);
        excursions.end(period.to(), Ending.PERIOD_OVER);
    }

    /** Splits the time of a reading where the day, an exclusion or a limit changes. */
    private void hold(Held reading, long until) {
        boolean isExcluded = excludedTime.contains(reading.time());
        double rate = isTemperature ? Figures.rate(reading.mean()) : Double.NaN;
        long end = Math.min(until, period.to());
        long from = Math.max(reading.time(), period.from());
        while (from < end) {
            while (from >= period.days().get(holdDay).to()) {
                holdDay++;
            }
            long to = Math.min(Math.min(end, period.days().get(holdDay).to()),
                    Math.min(excludedTime.nextChange(from), range.nextChange(reading.low(), reading.high(), from)));
            if (isExcluded || excludedTime.contains(from)) {
                days.get(holdDay).exclude(to - from);
                total.exclude(to - from);
                excursions.end(from, Ending.EXCLUDED);
            } else {
                count(reading, rate, from, to);
            }
            from = to;
        }
    }

    private void count(Held reading, double rate, long from, long to) {
        double below = range.excess(reading.low(), from);
        double above = reading.high() > reading.low() ? range.excess(reading.high(), from) : below;
        double excess = Math.max(below, above);
        if (excess > 0) {
            excursions.outOfRange(from, to, below > above ? reading.low() : reading.high(), excess);
        } else {
            excursions.end(from, Ending.IN_RANGE);
        }
        days.get(holdDay).hold(to - from, reading.mean(), rate, excess > 0);
        total.hold(to - from, reading.mean(), rate, excess > 0);
        envelope.add(from, to, reading.low(), reading.high());
    }

    NamedSensor sensor() {
        return sensor;
    }

    String quantity() {
        return quantity;
    }

    QuantityTitle title() {
        return QuantityTitle.of(quantity);
    }

    AllowedRange range() {
        return range;
    }

    boolean isTemperature() {
        return isTemperature;
    }

    Figures total() {
        return total;
    }

    /** One for each day of the period. */
    List<Figures> days() {
        return days;
    }

    Envelope envelope() {
        return envelope;
    }

    Excursions excursions() {
        return excursions;
    }

    /** How many the readings have. */
    int decimals() {
        return decimals;
    }

    double excludedMin() {
        return excludedMin;
    }

    double excludedMax() {
        return excludedMax;
    }
}
