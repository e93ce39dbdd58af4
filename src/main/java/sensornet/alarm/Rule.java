package sensornet.alarm;

import java.util.List;
import java.util.stream.DoubleStream;
import sensornet.base.Internal;
import sensornet.internal.quantity.ColumnMeaning;
import sensornet.internal.quantity.UnitOfMeasure;
import sensornet.internal.quantity.WatchedColumns;

/**
 * One alarm rule, as {@link RuleParser} reads it.
 *
 * @param text the rule as it was written, with single blanks
 * @param quantity a column's name; {@link #ANY} for a rule about a host, or about the silence of a whole sensor
 * @param forMs how long the condition must hold
 * @param during null: at all times
 * @param channel names with commas between them; null: all channels
 */
public record Rule(String text, Selector subject, String quantity, Condition condition, long forMs, DailyWindow during, String channel) {
    /** Stands for any quantity of a sensor. */
    public static final String ANY = "";
    public static final String TEMPERATURE = "temperature_c";
    private static final long LONGEST_CLEARING_MS = 5 * 60_000;
    /** The bounds of a temperature's step in °C: 5 suits a freezer, and 2 a fridge. */
    private static final double MOST_DEGREES = 5;
    private static final double LEAST_DEGREES = 2;
    /** Both are less than any temperature {@linkplain #weight weighs}. */
    private static final double WEIGHT_OF_OTHER_LIMITS = -1;
    private static final double WEIGHT_OF_A_BATTERY = -3;

    public boolean isAboutHosts() {
        return condition instanceof Condition.Missing;
    }

    /** How long readings must be good before an alarm clears. A change, a reading or a host that is back clears at once. */
    long clearingMs() {
        return condition instanceof Condition.Limits ? Math.min(forMs, LONGEST_CLEARING_MS) : 0;
    }

    boolean isAboutValues() {
        return condition instanceof Condition.Limits || condition instanceof Condition.Unchanged;
    }

    boolean isAboutTemperature() {
        return ColumnMeaning.of(quantity).isTemperature();
    }

    boolean isBad(double value) {
        return condition instanceof Condition.Limits limits && limits.isBad(value);
    }

    /** Whether that value can begin an excursion. */
    boolean needsJudge(double value) {
        return isBad(value) || !(condition instanceof Condition.Limits);
    }

    /** The one of two values that is further out. Without limits it is the later one. */
    double worse(double earlier, double later) {
        return condition instanceof Condition.Limits limits ? limits.worse(earlier, later) : later;
    }

    /** How far a value is beyond its limits; 0 if it has none. */
    double excess(double value) {
        return condition instanceof Condition.Limits limits ? limits.excess(value) : 0;
    }

    /** For sorting what is beyond limits: temperatures by how far out they are, then other limits, and at last batteries. */
    double weight(double value) {
        if (ColumnMeaning.of(quantity).isHousekeeping()) {
            return WEIGHT_OF_A_BATTERY;
        }
        return isAboutTemperature() ? Math.max(0, excess(value)) : WEIGHT_OF_OTHER_LIMITS;
    }

    boolean appliesAt(long wallTime) {
        return during == null || during.contains(wallTime);
    }

    /** The first steady time from {@code since} on at which it has applied for that long without a break, or {@link Long#MAX_VALUE}. */
    long due(long since, long lengthMs, Now now) {
        long wall = during == null ? now.toWall(since) + lengthMs : during.firstAfter(now.toWall(since), lengthMs);
        return wall == Long.MAX_VALUE ? wall : now.toSteady(wall);
    }

    /** Whether this rule {@code silent} applies at that wall time, and tells all whom the sensor's rules about values tell. */
    boolean setsSilenceLimit(List<Rule> onValues, long time) {
        return appliesAt(time) && (channel == null
                || onValues.stream().allMatch(other -> other.channel != null && channels().containsAll(other.channels())));
    }

    /** Empty for all. */
    List<String> channels() {
        return channel == null ? List.of() : List.of(channel.split(","));
    }

    /** What its alarms for that sensor or host are about. */
    Alarm.Source source(String sensor, String host) {
        return new Alarm.Source(kind(), text, sensor, sensor.isEmpty() ? "" : quantity, host, channel == null ? "" : channel);
    }

    @Internal
    public Alarm.Kind kind() {
        if (condition instanceof Condition.Limits) {
            return Alarm.Kind.LIMIT;
        }
        if (condition instanceof Condition.Unchanged) {
            return Alarm.Kind.UNCHANGED;
        }
        return isAboutHosts() ? Alarm.Kind.MISSING : Alarm.Kind.SILENT;
    }

    /** Whether a value is further out than another by so many steps. A value within the limits counts as the limit itself. */
    boolean isWorseBy(long steps, double value, double other) {
        if (!(condition instanceof Condition.Limits limits)) {
            return false;
        }
        if (limits.separateZeroFromOne() && isState(value) && isState(other)) {
            return false; // a door is open or not
        }
        double further = limits.excess(value) - Math.max(0, limits.excess(other));
        return further > 0 && further >= steps * step(limits, value, other) * (1 - 1e-9);
    }

    private static boolean isState(double value) {
        return value == 0 || value == 1;
    }

    /** What is a clear change under this rule, in the unit of its quantity. Without a second limit, the size of the first has to tell. */
    private double step(Condition.Limits limits, double value, double other) {
        ColumnMeaning meaning = ColumnMeaning.of(quantity);
        double limit = value > limits.high() ? limits.high() : limits.low();
        double third = (limits.high() - limits.low()) / 3;
        boolean hasRange = Double.isFinite(third) && third > 0;
        if (meaning.isTemperature() || meaning.isCelsius()) {
            double degree = 1 / (meaning.toCelsius(1) - meaning.toCelsius(0));
            return Math.min(MOST_DEGREES * degree,
                    hasRange ? third : Math.max(LEAST_DEGREES, Math.abs(meaning.toCelsius(limit)) / 3) * degree);
        }
        double size = Math.max(Math.abs(limit), limits.isBad(other) ? Math.abs(other) : 0);
        double room = value > limits.high() ? 100 - limit : limit;
        double step = hasRange ? third : stepOfOneLimit(meaning.unit(), size, value);
        return meaning.unit() == UnitOfMeasure.PERCENT && room > 0 ? Math.min(step, room / 3) : step;
    }

    /** @param size of the limit, or of the earlier value if that is greater */
    private static double stepOfOneLimit(UnitOfMeasure unit, double size, double value) {
        return switch (unit) {
            case VOLT, MILLIVOLT, KILOVOLT -> size / 20; // these are never far from their usual value
            case HECTOPASCAL, MILLIBAR, HERTZ -> size / 100;
            default -> (size > 0 ? size : Math.abs(value)) / 5;
        };
    }

    /**
     * Returns whether a limit can choose that column. In a rule, a word such as {@code temperature} never means an extra column. Every
     * ordinary limit on the humidity or pressure names the main column, so that is no choice either.
     */
    @Internal
    public static boolean canChoose(String column) {
        return column.equals(TEMPERATURE) || !(RuleParser.COLUMNS.containsKey(column) || RuleParser.COLUMNS.containsValue(column));
    }

    /** Returns false if the rule is about the temperature only because that is the default. */
    @Internal
    public boolean namesQuantity() {
        try {
            return !quantity.equals(TEMPERATURE) || new RuleTokenizer(text).after(subject.text()).matches("(?i)\\W?temperature.*");
        } catch (RuleException e) {
            return false; // No parser has made this rule.
        }
    }

    /** Returns whether this is a limit that chooses among a device's fields. A pattern on the main temperature fits any device. */
    @Internal
    public boolean choosesField() {
        return condition instanceof Condition.Limits && namesQuantity() && !(subject.isPattern() && quantity.equals(TEMPERATURE));
    }

    /** Whether both say the same, however they are spelled. */
    public boolean means(Rule other) {
        return subject.text().equals(other.subject.text())
                && equals(new Rule(text, subject, other.quantity, other.condition, other.forMs, other.during, other.channel));
    }

    /** Its text for people, with that name in the place of the id or former name that it was written with. A pattern stays. */
    @Internal
    public String textFor(String name) {
        if (isAboutHosts() || subject.isPattern() || name.equals(subject.text()) || new Selector(name).isPattern()) {
            return text;
        }
        try {
            return textWithSubject(name);
        } catch (RuleException e) {
            return text; // a rule that no parser has made
        }
    }

    /** Returns the same rule for the sensor with that name. */
    Rule forSensor(String name) throws RuleException {
        return RuleParser.parse(textWithSubject(name));
    }

    private String textWithSubject(String name) throws RuleException {
        return new Selector(name) + " " + new RuleTokenizer(text).after(subject.text());
    }

    /** The same in terms of a column that stands in for its quantity: see {@link WatchedColumns}. */
    public Rule onColumn(String column) {
        Condition own = condition;
        if (!column.equals(quantity) && condition instanceof Condition.Limits limits) {
            double[] sorted = DoubleStream.of(limits.low(), limits.goodLow(), limits.goodHigh(), limits.high())
                    .map(limit -> WatchedColumns.recorded(quantity, column, limit)).sorted().toArray();
            own = new Condition.Limits(sorted[0], sorted[3], sorted[1], sorted[2]);
        }
        return new Rule(text, subject, column, own, forMs, during, channel);
    }

    Rule withBearer(String id) {
        return new Rule(text, new Selector(subject.text(), id), quantity, condition, forMs, during, channel);
    }
}
