package sensornet.monitor.export;

import java.util.Locale;

/** A statistic that an export can compute over the readings of each interval. */
public enum Statistic {
    MEAN, MIN, MAX, COUNT, TIME_MEAN;

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
