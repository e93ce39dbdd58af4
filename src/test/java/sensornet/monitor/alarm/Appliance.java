package sensornet.monitor.alarm;

import java.util.Random;

/** Healthy places with their compressors, defrosts, doors and weather, as seeded temperatures in °C. */
enum Appliance {
    /** From -22 to -18 °C, without a defrost. */
    CHEST_FREEZER(-20, 2, 0.5, 8),
    /** The same, with a defrost of 52 to 62 minutes every 6 to 24 hours. */
    FROST_FREE(-20, 2, 0.5, 8),
    /** Defrosts every third day, so that a short history may have none. */
    RARE_DEFROST(-20, 2, 0.5, 8),
    DEEP_FREEZER(-80, 1.5, 1, 20),
    FRIDGE(4.5, 1.5, 0.4, 5),
    ROOM(21, 1.5, 2, -4);

    private static final int DAY = 24 * 60;

    final double usual;
    private final double swing;
    private final double drift;
    private final double door;

    Appliance(double usual, double swing, double drift, double door) {
        this.usual = usual;
        this.swing = swing;
        this.drift = drift;
        this.door = door;
    }

    /** One value a minute. */
    double[] minutes(long seed, int days) {
        Random random = new Random(seed * 7_919 + ordinal());
        int cycle = this == ROOM ? DAY : 30 + random.nextInt(150);
        int defrostEvery = this == RARE_DEFROST ? 3 * DAY : 60 * (6 + random.nextInt(19));
        int nextDefrost = this == FROST_FREE || this == RARE_DEFROST ? random.nextInt(defrostEvery) : Integer.MAX_VALUE;
        double season = random.nextDouble() * 2 * Math.PI;
        double recovery = 5 + random.nextInt(10);
        double[] values = new double[days * DAY];
        int defrostEnd = 0;
        double peak = 0;
        double warmth = 0;
        for (int minute = 0; minute < values.length; minute++) {
            if (minute == nextDefrost) {
                defrostEnd = minute + 52 + random.nextInt(11);
                nextDefrost += defrostEvery;
                peak = 8 + 12 * random.nextDouble();
            }
            boolean isWorkingHour = minute / DAY % 7 < 5 && minute % DAY >= 8 * 60 && minute % DAY < 18 * 60;
            warmth = warmth * Math.exp(-1 / recovery) + (isWorkingHour && random.nextInt(100) == 0 ? door * random.nextDouble() : 0);
            double compressor = swing * (4 * Math.abs(minute % cycle / (double) cycle - 0.5) - 1);
            values[minute] = usual + (minute < defrostEnd ? peak : compressor) + warmth
                    + drift * Math.sin(season + minute / (3.0 * DAY)) + 0.1 * random.nextGaussian();
        }
        return values;
    }
}
