package sensornet.imports.plan;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.regex.Pattern;
import sensornet.imports.cell.Title;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.Texts;

/** Checks that the values of a finished plan fit their unit. If most do not, a factor or the header was misread. */
final class ValueChecks {
    /** Nothing with such a name is hotter than a sauna. */
    private static final Pattern MILD = Pattern.compile("air|room|ambient|indoor|outdoor|outside|fridge|freezer|water|soil|greenhouse");
    private static final double HOTTEST_MILD = 120;
    private static final double COLDEST_AIR = -100;

    private ValueChecks() {
    }

    static void check(List<ValueColumn> columns, Findings findings) {
        boolean hasHumidity = columns.stream().anyMatch(column -> column.measure().quantity() == Quantity.HUMIDITY);
        for (ValueColumn column : columns) {
            Measure measure = column.measure();
            Quantity quantity = column.main() != null ? column.main() : column.rule().isEmpty() && measure.isMeasured()
                    && columns.stream().noneMatch(other -> other.main() == measure.quantity()) ? measure.quantity() : null;
            double mean = column.mean();
            if (column.isScaled() || !Double.isFinite(mean)) {
                continue;
            }
            if (column.main() == Quantity.TEMPERATURE) {
                temperature(column, hasHumidity && measure.qualifiers().isEmpty(), findings);
            } else if (quantity == Quantity.HUMIDITY && column.values().least() > 105
                    && (column.main() != null || column.title().contains("%"))) {
                ask(column, 100, findings);
            } else if (quantity == Quantity.PRESSURE && measure.unit().equals("hpa") && measure.saysOnly(Vocabulary.AT_STATION)
                    && (isAir(mean / 10) || isAir(mean / 100))) {
                ask(column, 1_100, findings);
            }
        }
    }

    private static boolean isAir(double hectopascals) {
        return hectopascals > 850 && hectopascals < 1_100;
    }

    /** A kiln and liquid nitrogen are real, so without a sign of ordinary air only what cannot be is a question. */
    private static void temperature(ValueColumn column, boolean isOfAir, Findings findings) {
        double least = column.inMainUnit(column.values().least());
        double most = column.inMainUnit(column.values().most());
        boolean isMild = isOfAir || Title.of(column.title()).has(MILD) && column.measure().saysOnly(MILD);
        boolean isOdd = least > HOTTEST_MILD || most < COLDEST_AIR;
        if (isOdd && (isMild && (least > 0 || isOfAir) || !column.isPossible(least > 0 ? least : most))) {
            ask(column, 60, findings);
        } else if (isOdd) {
            findings.note(values(column) + "; if they are tenths, give " + ImportOptions.FACTOR + ' ' + column.handle() + ":0.1");
        }
    }

    private static void ask(ValueColumn column, double usualMost, Findings findings) {
        int places = (int) Math.max(1, Math.min(6, Math.ceil(Math.log10(Math.abs(column.mean()) / usualMost))));
        findings.ask(Factors.question(values(column) + ", which do not fit its unit", column, BigDecimal.ONE.movePointLeft(places)));
    }

    private static String values(ValueColumn column) {
        return Texts.shown(column.title()) + " has values around "
                + BigDecimal.valueOf(column.mean()).round(new MathContext(3)).stripTrailingZeros().toPlainString();
    }
}
