package sensornet.domain.quantity;

import java.util.regex.Pattern;

/** What a unit measures. */
public enum Dimension {
    TEMPERATURE("temp", "voltage|volts?|current|power|energy|frequency|factor|humidity|pressure"),
    VOLTAGE("volt", "current|energy|temp|temperature|humidity|pressure"),
    CURRENT("current", "voltage|volts?|power|energy|frequency|factor|temp|temperature|humidity|pressure|level"),
    POWER("power", "voltage|current|temp|temperature|humidity|pressure"),
    LENGTH("rain|precip|snow|depth|height|distance", "voltage|current|power|temp|temperature|humidity"),
    DURATION("time|duration|interval|elapsed|remaining|sunshine|delay", "voltage|current|power|temp|temperature|humidity|pressure"),
    PRESSURE, PERCENTAGE, ENERGY, APPARENT_POWER, FREQUENCY, SPEED, RAIN_RATE, VOLUME, FLOW, MASS, CONCENTRATION, ILLUMINANCE, IRRADIANCE,
    CONDUCTIVITY, SIGNAL_STRENGTH, ANGLE, OTHER;

    private final Pattern own;
    private final Pattern foreign;

    Dimension() {
        this("(?!)", "(?!)");
    }

    /**
     * Takes patterns for the words in a column name that confirm ({@code own}) or contradict ({@code foreign}) this dimension. They resolve
     * ambiguous suffixes: the c in {@code voltage_c} does not mean °C.
     */
    Dimension(String own, String foreign) {
        this.own = Pattern.compile(own);
        this.foreign = Pattern.compile("(?:^|_)(?:" + foreign + ")\\d*(?:_|$)");
    }

    boolean isNamedIn(String name) {
        return own.matcher(name).find();
    }

    boolean isContradictedBy(String name) {
        return foreign.matcher(name).find() && !isNamedIn(name);
    }
}
