package sensornet.model.payload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class NumbersTest {
    @Test
    void aNumberIsDigitsWithSignFractionAndExponent() {
        for (String good : List.of("0", "-0", "+1", "4.0", "0004", "1e5", "1E+5", "-1.5e-10", "1".repeat(32))) {
            assertTrue(isNumber(good), good);
        }
        for (String bad : List.of("", ".", ".5", "5.", "-", "+-1", "1e", "1e+", "e5", "1.2.3", "NaN", "Infinity", "-inf", "0x1",
                "1 ", " 1", "1,0", "1_0", "1f", "١", "1".repeat(33), "1e5e5", "1e5.0")) {
            assertFalse(isNumber(bad), bad);
        }
    }

    @Test
    void numbersAgreeWithTheirRegularExpression() {
        Pattern rule = Pattern.compile("[+-]?\\d+(\\.\\d+)?([eE][+-]?\\d+)?");
        Random random = new Random(1);
        String alphabet = "0123456789..eE+-+-x";
        int good = 0;
        for (int i = 0; i < 200_000; i++) {
            StringBuilder text = new StringBuilder();
            for (int n = random.nextInt(8); n >= 0; n--) {
                text.append(alphabet.charAt(random.nextInt(alphabet.length())));
            }
            boolean expected = rule.matcher(text).matches();
            assertEquals(expected, isNumber(text.toString()), text.toString());
            good += expected ? 1 : 0;
        }
        assertTrue(good > 1000);
    }

    @Test
    void whatFollowsANumberIsLeftToOthers() {
        byte[] text = "-1.5.2e|7e+,".getBytes(StandardCharsets.US_ASCII);
        assertEquals(4, Numbers.end(text, 0, text.length));
        assertEquals(6, Numbers.end(text, 5, text.length));
        assertEquals(7, Numbers.end(text, 7, text.length));
        assertEquals(9, Numbers.end(text, 8, text.length));
        assertEquals(2, Numbers.end(text, 0, 2));
    }

    @Test
    @Tag("long")
    void aValueIsThatOfTheJdk() {
        Random random = new Random(2);
        for (int i = 0; i < 100_000; i++) {
            String text = (random.nextBoolean() ? "" : random.nextBoolean() ? "-" : "+") + Math.abs(random.nextLong() >>> random.nextInt(63))
                    + (random.nextBoolean() ? "" : "." + String.format("%0" + (1 + random.nextInt(9)) + "d", random.nextInt(1000)))
                    + (random.nextInt(5) > 0 ? "" : "e" + (random.nextInt(40) - 20));
            byte[] bytes = (" " + text + " ").getBytes(StandardCharsets.US_ASCII);
            assertEquals(Double.parseDouble(text), Numbers.value(bytes, 1, bytes.length - 1), text);
        }
        assertTrue(Double.isNaN(Numbers.value(new byte[3], 1, 1)));
    }

    private static boolean isNumber(String text) {
        byte[] b = text.getBytes(StandardCharsets.UTF_8);
        return b.length > 0 && Numbers.end(b, 0, b.length) == b.length;
    }
}
