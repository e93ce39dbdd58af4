package sensornet.base.text;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Any text is a duration, a moment or a zone that reads back the same, or is refused. */
public final class TimeFuzz {
    private static final List<String> SPELLINGS = List.of("15min", "1d12h30m5s2.5ms", "1 Hour 20 mins", "0", "1.5", "366d", "7 days",
            "2026-03-01", "2026-03-29 02:30", "2026-10-25T02:30:00.5+0100", "2026-03-01t09:30z", "2026-03-01 09:30 01:00",
            "2026-03-01 09:30 CET", "Europe/Berlin", "UTC+5.5", "-0330", "EST", "local");
    private static final String LETTERS = "0123456789 .:+-dhmsMTZ";

    private TimeFuzz() {
    }

    public static void fuzzerTestOneInput(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        ZoneNames.parse(text).ifPresent(zone -> assertParseResult(text, zone, ZoneNames.parse(zone.getId()).orElseThrow()));
        DurationText.withUnit(text).filter(length -> length.compareTo(DurationText.YEAR) <= 0).ifPresent(length ->
                assertParseResult(text, length, DurationText.parse(BigDecimal.valueOf(length.toNanos(), 9).toPlainString())));
        Instant time;
        try {
            time = MomentText.parse("from", text, ZoneOffset.UTC, Instant.EPOCH);
        } catch (IllegalArgumentException e) {
            assertParseResult(text, true, e.getMessage().startsWith("from must be"));
            return;
        }
        assertParseResult(text, time, MomentText.parse("from", time.toString(), ZoneOffset.MAX, Instant.EPOCH));
    }

    private static void assertParseResult(String text, Object expected, Object actual) {
        if (!expected.equals(actual)) {
            throw new AssertionError(text + " gives " + actual + ", and not " + expected);
        }
    }

    public static List<byte[]> seeds() {
        return SPELLINGS.stream().map(text -> text.getBytes(StandardCharsets.UTF_8)).toList();
    }

    /** Good spellings with up to two typing errors; always the same ones. */
    public static List<String> mistyped(int count) {
        Random random = new Random(7);
        return IntStream.range(0, count).mapToObj(i -> {
            StringBuilder text = new StringBuilder(SPELLINGS.get(i % SPELLINGS.size()));
            for (int errors = random.nextInt(3); errors > 0; errors--) {
                int at = random.nextInt(text.length() + 1);
                int letter = random.nextInt(LETTERS.length());
                text.replace(at, at + random.nextInt(3), LETTERS.substring(letter, letter + random.nextInt(2)));
            }
            return text.toString();
        }).distinct().toList();
    }
}
