package sensornet.report;

import java.math.BigDecimal;
import java.util.List;
import sensornet.catalog.Note;

/** Draws one quantity as SVG, with its limits, notes and excluded stretches. It can be read in black and white. */
final class ReportChart {
    private static final int WIDTH = 700;
    private static final int HEIGHT = 170;
    private static final int LEFT = 62;
    private static final int RIGHT = LEFT + Envelope.PARTS;
    private static final int TOP = 14;
    private static final int BOTTOM = HEIGHT - 18;
    private static final int VALUE_TICKS = 4;
    private static final int TIME_TICKS = 8;
    private static final double PADDING = 0.08;

    private final QuantitySummary summary;
    private final ReportPeriod period;
    private final StringBuilder svg = new StringBuilder();
    private final double low;
    private final double high;

    private ReportChart(QuantitySummary summary, ReportPeriod period) {
        this.summary = summary;
        this.period = period;
        double least = summary.total().min();
        double greatest = summary.total().max();
        for (AllowedRange.Bound bound : summary.range().bounds()) {
            least = Math.min(least, bound.value());
            greatest = Math.max(greatest, bound.value());
        }
        least = drawable(least);
        greatest = drawable(greatest);
        double padding = (float) greatest > (float) least ? (greatest - least) * PADDING : Math.max(1, Math.abs(least) * PADDING);
        low = least - padding;
        high = greatest + padding;
    }

    private static double drawable(double value) {
        return Math.max(-Float.MAX_VALUE, Math.min(Float.MAX_VALUE, value));
    }

    /**
     * @param summary has a reading
     * @param notes numbered from 1 on
     */
    static String of(QuantitySummary summary, ReportPeriod period, List<Note> notes) {
        ReportChart chart = new ReportChart(summary, period);
        chart.notes(notes);
        chart.valueAxis();
        chart.timeAxis();
        chart.values();
        chart.limits();
        return "<svg viewBox=\"0 0 " + WIDTH + " " + HEIGHT + "\" role=\"img\" aria-label=\""
                + ReportText.html("Chart of " + summary.sensor().name() + " " + summary.title().with("")) + "\">" + chart.svg + "</svg>\n";
    }

    private double x(long time) {
        double share = (time - (double) period.from()) / period.length();
        return tenths(LEFT + Math.max(0, Math.min(1, share)) * Envelope.PARTS);
    }

    private double y(double value) {
        return tenths(BOTTOM - Math.max(0, Math.min(1, (value - low) / (high - low))) * (BOTTOM - TOP));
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
        BigDecimal step = BigDecimal.valueOf(mantissa < 1.5 ? 1 : mantissa < 3.5 ? 2 : mantissa < 7.5 ? 5 : 10).scaleByPowerOfTen(exponent);
        BigDecimal tick = step.multiply(BigDecimal.valueOf(Math.ceil(low / step.doubleValue())));
        for (int i = 0; i < 3 * VALUE_TICKS && tick.doubleValue() <= high; i++, tick = tick.add(step)) {
            double y = y(tick.doubleValue());
            path("grid", "M" + LEFT + " " + y + "H" + RIGHT);
            text("end", LEFT - 5, y + 3, ReportText.fixed(tick.doubleValue(), Math.max(0, step.stripTrailingZeros().scale())));
        }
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

    /** A band for each run of parts that have values: along the highest ones, and back along the lowest. */
    private void values() {
        Envelope envelope = summary.envelope();
        StringBuilder steps = new StringBuilder();
        int first = 0;
        for (int part = 0; part < Envelope.PARTS; part++) {
            if (!envelope.has(part)) {
                first = part + 1;
                continue;
            }
            steps.append(part == first ? 'M' : ' ').append(LEFT + part).append(' ').append(y(envelope.high(part)));
            if (!envelope.has(part + 1)) {
                for (int back = part; back >= first; back--) {
                    steps.append(' ').append(LEFT + back).append(' ').append(y(envelope.low(back)));
                }
                steps.append('z');
            }
        }
        path("values", steps.toString());
    }

    private void limits() {
        for (AllowedRange.Bound bound : summary.range().bounds()) {
            double y = y(bound.value());
            path("limit", "M" + LEFT + " " + y + "H" + RIGHT);
            text("end bad", RIGHT, bound.isUpper() ? y - 3 : y + 9, bound.words(summary.title()));
        }
    }
}
