package sensornet.embed;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.DoubleAdder;

/** Generates seeded arguments for {@link EmbeddedPeer#submit}. Some of them are invalid, also in several ways at once. */
public final class RandomReadings {
    private static final List<String> SENSORS = List.of("freezer", "a", "B.2_x-", "s".repeat(64), "console", "sixth");
    private static final List<String> BAD_SENSORS = List.of("", "my freezer", "-a", "a|b", "a;b", "nul.txt", "kühl", "s".repeat(65));
    private static final List<String> COLUMNS = List.of("temperature_c", "humidity_pct", "pressure_hpa", "co2", "co2_ppm", "n".repeat(48));
    private static final List<String> BAD_COLUMNS = List.of("", "Temperature_c", "sequence", "2x", "a=1|b", "š", "n".repeat(49));
    private static final Instant EARLIEST = Instant.parse("0000-01-01T00:00:00Z");
    private static final Instant END = Instant.parse("+10000-01-01T00:00:00Z");
    private static final List<Instant> EDGE_TIMES = List.of(EARLIEST, EARLIEST.minusNanos(1), END, END.minusNanos(1), Instant.EPOCH,
            Instant.EPOCH.minusMillis(1), Instant.parse("2024-02-29T23:59:00Z"), Instant.MIN, Instant.MAX);
    private static final List<ChronoUnit> TIME_UNITS =
            List.of(ChronoUnit.NANOS, ChronoUnit.MICROS, ChronoUnit.MILLIS, ChronoUnit.SECONDS, ChronoUnit.MINUTES);
    private static final List<Number> EDGE_NUMBERS = List.of(0.0, -0.0, 0.001, -0.001, 0.002, 9.0E-4, 1e7, -1e7, 9_999_999.999, 2e23,
            Double.MIN_VALUE, Double.MAX_VALUE, Double.NaN, Double.NEGATIVE_INFINITY, -0.0f, Float.MAX_VALUE, Float.NaN, Long.MIN_VALUE,
            BigDecimal.ZERO, new BigDecimal("0.000000"), new BigDecimal("0E-7"), new BigDecimal("0E+3"), new BigDecimal("1E+400"),
            new BigDecimal("1E-400"), new BigDecimal("9".repeat(18)), new BigDecimal("9".repeat(19)),
            BigDecimal.valueOf(Long.MIN_VALUE, 2));

    /** A number whose text is not that of its superclass. */
    private static final class LabelledDecimal extends BigDecimal {
        private final String text;

        LabelledDecimal(long value, String text) {
            super(value);
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    private final Random random;

    public RandomReadings(long seed) {
        random = new Random(seed);
    }

    public String sensor() {
        return oneOf(isRare() ? BAD_SENSORS : SENSORS);
    }

    public Instant time() {
        if (isRare()) {
            return oneOf(EDGE_TIMES);
        }
        long second = random.nextLong(EARLIEST.getEpochSecond(), END.getEpochSecond());
        return Instant.ofEpochSecond(second, random.nextInt(1_000_000_000)).truncatedTo(oneOf(TIME_UNITS));
    }

    public Map<String, Number> values() {
        Map<String, Number> values = new LinkedHashMap<>();
        for (int left = random.nextInt(8); left > 0; left--) {
            values.put(oneOf(isRare() ? BAD_COLUMNS : COLUMNS), number());
        }
        if (isRare()) {
            for (int left = random.nextInt(62, 66); left > 0; left--) {
                values.put("wide" + left, decimalDouble());
            }
        }
        return values;
    }

    private Number number() {
        return switch (random.nextInt(16)) {
            case 0 -> isRare() ? null : oneOf(EDGE_NUMBERS);
            case 1 -> Double.longBitsToDouble(random.nextLong());
            case 2 -> Math.nextUp(decimalDouble());
            case 3 -> (float) decimalDouble();
            case 4 -> oneOf(List.of(digits(), (int) digits(), (short) digits(), (byte) digits()));
            case 5 -> oneOf(List.of(new AtomicLong(digits()), new AtomicInteger((int) digits()), adder()));
            case 6 -> new BigInteger(random.nextInt(130), random);
            case 7 -> new BigDecimal(new BigInteger(random.nextInt(130), random), random.nextInt(-40, 40));
            case 8 -> new LabelledDecimal(digits(), oneOf(List.of("+1.50", "1e5", "1E5", "3/4", "")));
            case 9, 10, 11 -> BigDecimal.valueOf(digits(), random.nextInt(-2, 10));
            default -> decimalDouble();
        };
    }

    private DoubleAdder adder() {
        DoubleAdder adder = new DoubleAdder();
        adder.add(decimalDouble());
        return adder;
    }

    private double decimalDouble() {
        return BigDecimal.valueOf(digits() % 100_000_000_000L, random.nextInt(6)).doubleValue();
    }

    /** Returns a number of any length. */
    private long digits() {
        return random.nextLong() >> random.nextInt(Long.SIZE);
    }

    private boolean isRare() {
        return random.nextInt(25) == 0;
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
