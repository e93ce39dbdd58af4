package sensornet.model.payload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.function.ToIntFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DigitsTest {

    @Test
    void decimalNumbersAreThoseOfTheJdk() {
        numbers().filter(n -> n >= 0).forEach(n -> assertWrites(Long.toString(n), line -> Digits.decimal(line, 1, n)));
    }

    @Test
    void hexadecimalNumbersAreThoseOfTheJdk() {
        numbers().forEach(n -> assertWrites(Long.toHexString(n), line -> Digits.hex(line, 1, n)));
    }

    /** Of every length, and on both sides of each step to the next length. */
    private static LongStream numbers() {
        Random random = new Random(1);
        LongStream steps = LongStream.concat(LongStream.iterate(1, n -> n * 10).limit(19), LongStream.iterate(1, n -> n * 2).limit(65));
        return LongStream.concat(steps.flatMap(n -> LongStream.of(n - 1, n, n + 1)), random.longs(10_000).map(n -> n >>> random.nextInt(64)));
    }

    private static void assertWrites(String expected, ToIntFunction<byte[]> write) {
        byte[] line = ".".repeat(Digits.MAX_LENGTH + 1).getBytes(StandardCharsets.US_ASCII);
        assertEquals(1 + expected.length(), write.applyAsInt(line), expected);
        assertEquals("." + expected + ".".repeat(Digits.MAX_LENGTH - expected.length()), new String(line, StandardCharsets.US_ASCII));
    }
}
