package sensornet.monitor.catalog;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import sensornet.feed.CommittedReading;

/**
 * Quantities computed from the temperature and humidity of one reading. Both use the Magnus formula over water, with the coefficients of
 * Alduchov and Eskridge (1996), valid from -40 to 50 °C. A measured column with the same name takes precedence.
 */
public enum Derived {
    DEW_POINT("dew_point_c") {
        @Override
        double exact(double celsius, double fraction) {
            double gamma = Math.log(fraction) + exponent(celsius);
            return C * gamma / (B - gamma);
        }
    },
    /** The vapour pressure deficit at air temperature, not at leaf temperature, which is usually a little lower. */
    VPD("vpd_kpa") {
        @Override
        double exact(double celsius, double fraction) {
            return A_KPA * Math.exp(exponent(celsius)) * (1 - fraction);
        }
    };

    public static final String TEMPERATURE = "temperature_c";
    public static final String HUMIDITY = "humidity_pct";
    private static final double A_KPA = 0.61094;
    private static final double B = 17.625;
    private static final double C = 243.04;
    private static final List<Derived> ALL = List.of(values());

    private final String quantity;

    Derived(String quantity) {
        this.quantity = quantity;
    }

    abstract double exact(double celsius, double fraction);

    private static double exponent(double celsius) {
        return B * celsius / (C + celsius);
    }

    /** Returns the column name, such as {@code dew_point_c}. */
    public String quantity() {
        return quantity;
    }

    public static Optional<Derived> named(String quantity) {
        return Arrays.stream(values()).filter(derived -> derived.quantity.equals(quantity)).findFirst();
    }

    /** Returns the quantity rounded to two decimals, or NaN if an input is missing or impossible. */
    public double of(double celsius, double humidityPct) {
        double value = celsius > -C && humidityPct >= 0 && humidityPct <= 100 ? exact(celsius, humidityPct / 100) : Double.NaN;
        return Double.isFinite(value) ? Math.round(value * 100) / 100.0 : Double.NaN;
    }

    /** Returns the quantity's measured value, or else its derived value, or NaN if the reading provides neither. */
    public static double value(CommittedReading reading, String quantity) {
        double measured = reading.number(quantity);
        for (int i = 0; Double.isNaN(measured) && i < ALL.size(); i++) {
            if (ALL.get(i).quantity.equals(quantity)) {
                return ALL.get(i).of(reading.number(TEMPERATURE), reading.number(HUMIDITY));
            }
        }
        return measured;
    }
}
