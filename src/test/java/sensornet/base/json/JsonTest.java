package sensornet.base.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonTest {

    @Test
    void whatIsWrittenCanBeRead() {
        String text = new JsonWriter().beginObject().member("s", "a \"b\"\\\n</script>\u2028é").member("n", 7)
                .member("d", 1.5).member("no", Double.NaN).member("flag", true).member("nothing", null)
                .name("list").beginArray().value(1).beginObject().endObject().beginArray().endArray().endArray()
                .endObject().toString();
        Object read = JsonReader.read(text);
        Map<?, ?> map = (Map<?, ?>) read;
        assertEquals("a \"b\"\\\n</script>\u2028é", map.get("s"));
        assertEquals(7L, map.get("n"));
        assertEquals(1.5, map.get("d"));
        assertEquals(null, map.get("no"));
        assertEquals(true, map.get("flag"));
        assertEquals(Arrays.asList(1L, Map.of(), List.of()), map.get("list"));
        assertEquals(-1, text.indexOf("</script"), text);
    }

    @Test
    void whatIsNoJsonIsRefusedWithThePlace() {
        for (String bad : List.of("", "{", "[1,]", "{\"a\" 1}", "nul", "1 2", "\"a", "\"\\u12\"", "{a:1}", "-", "[".repeat(100),
                "{\"a\"}", "{\"a\":}", "{\"a\":1", "{\"a\":1,}", "{'a':1}", "{\"a\":1}x", "{\"a\":1}{\"a\":1}", "{\"a\":1 \"b\":2}",
                "\"\\x\"", "\"\t\"", "\"\u0000\"", "tru", "\"x\\")) {
            IllegalArgumentException e = assertThrows(IllegalArgumentException.class, () -> JsonReader.read(bad), bad);
            assertEquals(true, e.getMessage().startsWith("no JSON: "), e.getMessage());
        }
    }

    @Test
    void aNumberHasOneSpelling() {
        for (String bad : List.of("+1", "1.", ".5", "01", "1e", "-", "NaN", "Infinity", "1.e5", "0x10", "1.2.3", "1-2")) {
            assertThrows(IllegalArgumentException.class, () -> JsonReader.read("{\"a\":" + bad + "}"), bad);
        }
        assertEquals(List.of(-0.0, 1e5, 2L), JsonReader.read("[-0.0, 1e5, 2]"));
    }

    @Test
    void numbersKeepTheirDigitsForACallerThatWantsThem() {
        for (String number : List.of("0", "-0", "21.500", "-0.50", "1e5", "1.0E-03", "123456789012345678901234567890")) {
            assertEquals(number, JsonReader.read(" " + number + "\t", digits -> digits));
        }
    }

    @Test
    void anObjectThatSaysANameTwiceIsRefusedWithThePlace() {
        assertEquals("no JSON: a repeated name near character 13", assertThrows(IllegalArgumentException.class,
                () -> JsonReader.read("{\"a\":1,\"a\":2}")).getMessage());
    }

    @Test
    void wordsInThePlaceOfNumbersDifferFromStrings() {
        assertEquals("{a=<nan>, b=nan, c=<None>, d=[<+2>, <1.50>, 1.50], a 2=<-inf>}", JsonReader.read(
                "{\"a\":nan,\"b\":\"nan\",\"c\": None ,\"d\":[+2,1.50,\"1.50\"],\"a\":-inf}", word -> "<" + word + ">").toString());
    }

    @Test
    void anyWordOrNothingForAFailedProbeKeepsTheOtherValues() {
        for (String word : List.of("N/A", "#N/A", "-1.#IND00", "err=2", "21;5", "a\\b", "'x'", "")) {
            String text = "{\"a\":" + word + ",\"s\":\"\\\":,/\\\\\",\"t\":4.5,\"z\": " + word + " }";
            assertEquals(Map.of("a", List.of(word), "s", "\":,/\\", "t", List.of("4.5"), "z", List.of(word)),
                    JsonReader.read(text, List::of));
            assertThrows(IllegalArgumentException.class, () -> JsonReader.read(text), text);
        }
    }

    @Test
    void damagedOutputOfADeviceIsRefusedInOneLine() {
        for (String bad : List.of("{\"t\":21", "{\"t\":21,5}", "{\"t\":21,hum\":40}", "{\"t\":2;\"h\":4}", "{\"t\":/* 1 */2}",
                "{\"t\"=2}", "{\"t\":21} # 5", "{t:21}", "{\"id\":12\",\"t\":4}", "{\"t\":2{\"t\":21}", "{\"t\":2 1}",
                "{\"t\":1}{\"t\":2}", "{\"t\":1,\"t\":2,\"t\":3}", "[".repeat(65) + "]".repeat(65))) {
            String message = assertThrows(IllegalArgumentException.class, () -> JsonReader.read(bad, word -> word), bad).getMessage();
            assertEquals(true, message.matches("no JSON: [a-z ]+ near character \\d+"), message);
        }
    }

    @Test
    void linksAreWrittenWithoutEscapes() {
        assertEquals("\"/api?a=1&b='2'\"", new JsonWriter().value("/api?a=1&b='2'").toString());
    }

    @Test
    void escapesAreUnderstood() {
        assertEquals("\"\\/\b\f\n\r\t\u00e9A", JsonReader.read("\"\\\"\\\\\\/\\b\\f\\n\\r\\t\\u00e9\\u0041\""));
    }
}
