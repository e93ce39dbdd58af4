package sensornet.monitor.report;

import java.math.BigDecimal;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import sensornet.domain.quantity.ValueKind;
import sensornet.domain.series.Figures;
import sensornet.monitor.catalog.Note;

/** Draws one quantity as an SVG chart, with its limits, notes and excluded periods. The chart is legible in black and white. */
final class ReportChart {
    private static final int WIDTH = 700;
    private static final int HEIGHT = 170;
    private static final int LEFT = 62;
    private static final int PART_WIDTH = 2;
    private static final int RIGHT = LEFT + PART_WIDTH * ChartBand.PARTS;
    private static final int TOP = 14;
    private static final int BOTTOM = HEIGHT - 18;
    private static final int VALUE_TICKS = 4;
    private static final int TIME_TICKS = 8;
    private static final double PADDING = 0.13;
    /** The approximate width of a letter in pixels, for estimating whether a label fits. */
    private static final int LETTER_WIDTH = 5;
    /** The number of line styles that the style sheet defines for probes. */
    private static final int PROBE_STYLES = 3;
    /** The height of the legend below the chart, which shows each probe's id beside a sample of its line. */
    private static final int LEGEND_HEIGHT = 14;
    private static final int SAMPLE_WIDTH = 22;

    private final QuantityText quantity;
    private final QuantitySummary summary;
    private final ReportPeriod period;
    private final StringBuilder svg = new StringBuilder();
    private final double low;
    private final double high;

    private ReportChart(QuantityText quantity, ReportPeriod period) {
        this.quantity = quantity;
        this.period = period;
        summary = quantity.summary();
        DoubleStream limits = summary.range().terms().stream().flatMap(term -> term.bounds().stream())
                .mapToDouble(AllowedRange.Bound::value);
        DoubleSummaryStatistics all = (hasBars() ? DoubleStream.concat(DoubleStream.of(0), summary.days().stream().mapToDouble(this::bar))
                : DoubleStream.concat(DoubleStream.of(summary.total().min(), summary.total().max()), limits).map(quantity::shown))
                .summaryStatistics();
        double least = drawable(all.getMin());
        double greatest = drawable(all.getMax());
        double padding = (float) greatest > (float) least ? (greatest - least) * PADDING : Math.max(1, Math.abs(least) * PADDING);
        low = hasBars() ? 0 : least - padding;
        high = greatest + padding;
    }

    private static double drawable(double value) {
        return Math.clamp(value, -Float.MAX_VALUE, Float.MAX_VALUE);
    }

    /** Returns the SVG of a quantity, which must have at least one reading. The notes are numbered from 1 in list order. */
    static String of(QuantityText quantity, ReportPeriod period, List<Note> notes) {
        ReportChart chart = new ReportChart(quantity, period);
        chart.notes(notes);
        chart.valueAxis();
        chart.timeAxis();
        if (chart.hasBars()) {
            chart.bars();
        } else {
            chart.lines();
            chart.limits();
        }
        int height = HEIGHT + (chart.summary.probeBands().isEmpty() ? 0 : LEGEND_HEIGHT);
        return "<svg viewBox=\"0 0 " + WIDTH + " " + height + "\" role=\"img\" aria-label=\""
                + ReportText.html("Chart of " + chart.summary.sensor().name() + " " + quantity.title()) + "\">" + chart.svg + "</svg>\n";
    }

    private double x(long time) {
        double share = (time - (double) period.from()) / period.length();
        return tenths(LEFT + Math.clamp(share, 0, 1) * (RIGHT - LEFT));
    }

    private double y(double value) {
        return tenths(BOTTOM - Math.clamp((value - low) / (high - low), 0, 1) * (BOTTOM - TOP));
    }

    private static double tenths(double pixels) {
        return Math.round(pixels * 10) / 10.0;
    }

    private void path(String style, String steps) {
        svg.append("<path class=\"").append(style).append("\" d=\"").append(steps).append("\"/>");
    }

    private void text(String style, double x, double y, String text) {
        svg.append("<text class=\"").append(style).append("\" x=\"").append(x).append("\" y=\"").append(tenths(y)).append("\">")
                .append(ReportText.html(text)).append("</text>");
    }

    private void notes(List<Note> notes) {
        for (int i = 0; i < notes.size(); i++) {
            Note note = notes.get(i);
            double from = x(note.from());
            path(note.excludes() ? "excluded" : "note", "M" + from + " " + TOP + "H" + x(note.to()) + "V" + BOTTOM + "H" + from + "z");
            text("middle", from, TOP - 4, Integer.toString(i + 1));
        }
    }

    private void valueAxis() {
        double rough = (high - low) / VALUE_TICKS;
        int exponent = (int) Math.floor(Math.log10(rough));
        double mantissa = rough / Math.pow(10, exponent);
        BigDecimal step = BigDecimal.valueOf(roundStep(mantissa)).scaleByPowerOfTen(exponent);
        BigDecimal tick = step.multiply(BigDecimal.valueOf(Math.ceil(low / step.doubleValue())));
        for (int i = 0; i < 3 * VALUE_TICKS && tick.doubleValue() <= high; i++, tick = tick.add(step)) {
            double y = y(tick.doubleValue());
            path("grid", "M" + LEFT + " " + y + "H" + RIGHT);
            text("end", LEFT - 5, y + 3, ReportText.fixed(tick.doubleValue(), Math.max(0, step.stripTrailingZeros().scale())));
        }
    }

    /** Rounds to the nearest of 1, 2, 5 and 10. */
    private static int roundStep(double mantissa) {
        if (mantissa < 1.5) {
            return 1;
        }
        if (mantissa < 3.5) {
            return 2;
        }
        return mantissa < 7.5 ? 5 : 10;
    }

    private void timeAxis() {
        List<ReportPeriod.Day> days = period.days();
        if (days.size() > 2) {
            for (int i = 0; i < days.size(); i += (days.size() + TIME_TICKS - 1) / TIME_TICKS) {
                timeTick(days.get(i).from(), days.size() > 366 ? days.get(i).date().toString() : ReportText.DAY.format(days.get(i).date()));
            }
        } else {
            for (int i = 0; i < VALUE_TICKS; i++) {
                long time = period.from() + period.length() * i / VALUE_TICKS;
                timeTick(time, ReportText.time(time, period.zone(), ReportText.MOMENT));
            }
        }
        path("frame", "M" + LEFT + " " + TOP + "V" + BOTTOM + "H" + RIGHT);
    }

    private void timeTick(long time, String label) {
        path("grid", "M" + x(time) + " " + TOP + "V" + (BOTTOM + 4));
        text("middle", x(time), BOTTOM + 14, label);
    }

    /** Returns whether to draw daily bars. Over more than two days, they show a counter or a state better than a curve does. */
    private boolean hasBars() {
        return summary.kind() != ValueKind.GAUGE && period.days().size() > 2;
    }

    private double bar(Figures day) {
        if (summary.kind() == ValueKind.STATE) {
            return day.openMs() / 60_000.0;
        }
        return Double.isNaN(day.amount()) ? 0 : day.amount();
    }

    private void bars() {
        StringBuilder steps = new StringBuilder();
        for (int i = 0; i < period.days().size(); i++) {
            ReportPeriod.Day day = period.days().get(i);
            long margin = day.length() / 8;
            steps.append('M').append(x(day.from() + margin)).append(' ').append(BOTTOM).append('V').append(y(bar(summary.days().get(i))))
                    .append('H').append(x(day.to() - margin)).append('V').append(BOTTOM).append('z');
        }
        path("bars", steps.toString());
        text("end", RIGHT, TOP - 4, (summary.kind() == ValueKind.STATE ? "minutes " + summary.countedState() : "amount") + " each day");
    }

    private void lines() {
        if (summary.probeBands().isEmpty()) {
            values(summary.chartBand(), "");
        }
        int number = 0;
        int left = LEFT;
        for (Map.Entry<String, ChartBand> probe : summary.probeBands().entrySet()) {
            String style = " probe" + number++ % PROBE_STYLES;
            values(probe.getValue(), style);
            path("mean" + style, "M" + left + " " + (HEIGHT + 6) + "h" + SAMPLE_WIDTH);
            text("start", left + SAMPLE_WIDTH + 4, HEIGHT + 9, probe.getKey());
            left += 2 * SAMPLE_WIDTH + (LETTER_WIDTH + 1) * probe.getKey().length();
        }
    }

    /** Draws the band from the lowest to the highest values and the line of the mean. Both are interrupted where data is missing. */
    private void values(ChartBand chartBand, String style) {
        StringBuilder band = new StringBuilder();
        StringBuilder line = new StringBuilder();
        int first = 0;
        for (int part = 0; part < ChartBand.PARTS; part++) {
            if (!chartBand.has(part)) {
                first = part + 1;
                continue;
            }
            band.append(part == first ? 'M' : ' ').append(point(part, chartBand.high(part)));
            line.append(part == first ? 'M' : ' ').append(point(part, chartBand.mean(part)));
            if (!chartBand.has(part + 1)) {
                for (int back = part; back >= first; back--) {
                    band.append(' ').append(point(back, chartBand.low(back)));
                }
                band.append('z');
                line.append("h0"); // A zero-length segment makes an isolated point visible.
            }
        }
        path("range" + style, band.toString());
        path("mean" + style, line.toString());
    }

    private String point(int part, double recorded) {
        return LEFT + part * PART_WIDTH + PART_WIDTH / 2 + " " + y(quantity.shown(recorded));
    }

    /** Draws each limit across the time in which it applied. */
    private void limits() {
        List<AllowedRange.Term> terms = summary.range().terms();
        Map<AllowedRange.Bound, Double> starts = new HashMap<>();
        for (int i = 0; i < terms.size(); i++) {
            for (AllowedRange.Bound bound : terms.get(i).bounds()) {
                starts.putIfAbsent(bound, x(terms.get(i).from()));
                if (i + 1 == terms.size() || !terms.get(i + 1).bounds().contains(bound)) {
                    limit(bound, starts.remove(bound), x(terms.get(i).to()));
                }
            }
        }
    }

    private void limit(AllowedRange.Bound bound, double from, double to) {
        double y = y(quantity.shown(bound.value()));
        String label = quantity.limit(bound);
        path("limit", "M" + from + " " + y + "H" + to);
        if (to - from >= LETTER_WIDTH * label.length()) {
            text("end bad", to, bound.isUpper() ? y - 3 : y + 9, label);
        }
    }
}
