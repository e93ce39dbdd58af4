package sensornet.process.dashboard;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** Four weeks of twelve sensors. One freezer is thawing, the rain gauge had a new battery, and the cellar has been dead for five days. */
final class LabMonth {
    /** All the rain that fell, on both sides of the reset. */
    static final int RAIN_MM = 45;
    private static final int DAY = 24 * 60;

    private final List<String> lines = new ArrayList<>();
    private final Random random = new Random(1);
    private Instant time;
    private double rain = 812;
    private double energy = 4_021;
    private int tips;

    private LabMonth() {
    }

    static List<String> lines(Instant now) {
        LabMonth month = new LabMonth();
        for (int minutesAgo = 28 * DAY; minutesAgo >= 0; minutesAgo -= minutesAgo > DAY ? 60 : 5) {
            month.time = now.truncatedTo(ChronoUnit.SECONDS).minus(minutesAgo, ChronoUnit.MINUTES);
            month.measure(minutesAgo);
        }
        return month.lines;
    }

    private void measure(int ago) {
        double sun = Math.sin(2 * Math.PI * (time.getEpochSecond() % 86_400 / 86_400.0 - 0.35));
        double ripple = Math.sin(ago / 11.0);
        add("freezer-1", "%.1f||", -79.5 + 0.6 * ripple + Math.max(0, 0.22 * (95 - ago)));
        add("freezer-2", "%.1f||", -81 + 0.7 * Math.sin(ago / 9.0));
        add("freezer-3", "%.1f||", -20.3 + ripple);
        add("fridge", "%.1f||", 4.4 + 0.8 * ripple);
        add("incubator", "%.1f||", 37 + 0.07 * random.nextGaussian());
        add("greenhouse", "%.1f|%.0f|", 23 + 5 * sun, 70 - 12 * sun);
        add("office", "%.1f|%.0f|", 21.5 + 1.2 * sun, 44 - 4 * sun);
        add("outside", "%.1f|%.0f|", 6 + 4 * sun, 80 - 10 * sun);
        add("door", "|||open=%d", ago > 0 && sun > 0 && random.nextInt(12) == 0 ? 1 : 0);
        if (ago == 12 * DAY) {
            rain = 0;
        } else if (ago < 27 * DAY && Math.sin(ago / 900.0) > 0.3 && random.nextInt(2) == 0 && tips++ < 2 * RAIN_MM) {
            rain += 0.5;
        }
        add("rain", "|||rain_mm=%.1f", rain);
        energy += (ago >= DAY ? 1.2 : 0.1) * (1 + sun / 2);
        add("meter", "|||energy_kwh=%.2f", energy);
        if (ago > 5 * DAY) {
            add("cellar", "%.1f|80|", 11 + 0.4 * sun);
        }
    }

    private void add(String sensor, String form, Object... values) {
        lines.add("DATA|" + sensor + "|" + time + "|" + String.format(Locale.ROOT, form, values));
    }
}
