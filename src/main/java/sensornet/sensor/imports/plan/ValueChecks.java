package sensornet.sensor.imports.plan;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.regex.Pattern;
import sensornet.sensor.imports.cell.Title;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.Texts;

/** Checks that the values of a finished plan fit their unit. If most do not, a factor or the header was misread. */
final class ValueChecks {
    /** Matches the names of things that are never hotter than {@link #HOTTEST_MILD} °C, the temperature of a sauna. */
    private static final Pattern MILD = Pattern.compile("air|room|ambient|indoor|outdoor|outside|fridge|freezer|water|soil|greenhouse");
    private static final double HOTTEST_MILD = 120;
    private static final double COLDEST_AIR = -100;

    private ValueChecks() {
    }

    static void check(List<ValueColumn> columns, Findings findings) {
        boolean hasHumidity = columns.stream().anyMatch(column -> column.measure().quantity() == Quantity.HUMIDITY);
        for (ValueColumn column : columns) {
            if (column.isScaled() || !Double.isFinite(column.mean())) {
                continue;
            }
            Quantity quantity = checkedAs(column, columns);
            if (column.main() == Quantity.TEMPERATURE) {
                temperature(column, hasHumidity && column.measure().qualifiers().isEmpty(), findings);
            } else if (quantity == Quantity.HUMIDITY && isTooHighForPercent(column)) {
                ask(column, 100, findings);
            } else if (quantity == Quantity.PRESSURE && looksLikeScaledAirPressure(column)) {
                ask(column, 1_100, findings);
            }
        }
    }

    /** Returns the main quantity to check the column as, or null. Falls back to the title's quantity if no column was chosen for it. */
    private static Quantity checkedAs(ValueColumn column, List<ValueColumn> columns) {
        if (column.main() != null) {
            return column.main();
        }
        Measure measure = column.measure();
        boolean isVacant = columns.stream().noneMatch(other -> other.main() == measure.quantity());
        return isVacant && column.rule().isEmpty() && measure.isMeasured() ? measure.quantity() : null;
    }

    private static boolean isTooHighForPercent(ValueColumn humidity) {
        boolean isInPercent = humidity.main() != null || humidity.title().contains("%");
        return isInPercent && humidity.values().min() > 105;
    }

    /** Whether the column's unit is hPa, but its values look like air pressure in tenths or hundredths of a hPa. */
    private static boolean looksLikeScaledAirPressure(ValueColumn pressure) {
        Measure measure = pressure.measure();
        boolean claimsAir = measure.unit().equals("hpa") && measure.hasOnlyQualifiers(Vocabulary.AT_STATION);
        return claimsAir && (isAir(pressure.mean() / 10) || isAir(pressure.mean() / 100));
    }

    private static boolean isAir(double hectopascals) {
        return hectopascals > 850 && hectopascals < 1_100;
    }

    /**
     * Checks for extreme temperatures. These may be real, as in a kiln or liquid nitrogen, so they normally get only a note. Asks for a
     * scale factor when the values are impossible, or when the column seems to measure something ordinary such as room air or a freezer.
     */
    private static void temperature(ValueColumn column, boolean isOfAir, Findings findings) {
        double min = column.inMainUnit(column.values().min());
        double max = column.inMainUnit(column.values().max());
        if (mayBeFreezerInTenths(column)) {
            ask(column, -COLDEST_AIR, findings);
            return;
        }
        boolean isOdd = min > HOTTEST_MILD || max < COLDEST_AIR;
        if (!isOdd) {
            return;
        }
        boolean isHot = min > 0;
        boolean hasMildName = Title.of(column.title()).has(MILD) && column.measure().hasOnlyQualifiers(MILD);
        if (isOfAir || (isHot && hasMildName) || !column.isPossible(isHot ? min : max)) {
            ask(column, 60, findings);
        } else {
            findings.note(values(column) + "; if they are in tenths of a degree,"
                    + " give " + ImportOptions.FACTOR + ' ' + column.handle() + ":0.1");
        }
    }

    /** The maximum says nothing here, because a thaw raises it. The mean keeps a single stray value from causing a question. */
    private static boolean mayBeFreezerInTenths(ValueColumn column) {
        double lowest = column.values().min();
        boolean isColderThanAir = lowest < 0 && column.inMainUnit(lowest) < COLDEST_AIR; // A low number of kelvins is not in tenths.
        return column.values().isWhole() && isColderThanAir && column.inMainUnit(column.mean()) < Factors.COLDEST_USUAL;
    }

    private static void ask(ValueColumn column, double usualMax, Findings findings) {
        int places = (int) Math.clamp(Math.ceil(Math.log10(Math.abs(column.mean()) / usualMax)), 1, 6);
        findings.ask(Factors.question(values(column) + ", which is unlikely for its unit", column, BigDecimal.ONE.movePointLeft(places)));
    }

    private static String values(ValueColumn column) {
        return Texts.shown(column.title()) + " has values around "
                + BigDecimal.valueOf(column.mean()).round(new MathContext(3)).stripTrailingZeros().toPlainString();
    }
}
