package sensornet.payload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A {@link Payload} that has read nothing has no shape, and parses. What it says is right. */
class ShapeTest {
    private static final List<String> MODELS = List.of("DATA|s-1|2026-03-01T09:59:07.123Z|21.50||1013.2", "DATA|c0m1|2026-03-01T09:59Z|||",
            "DATA|greenhouse-12|2026-03-01T09:59:07Z|-2e-3|+40|7", "DATA|7|2026-03-01T09:59:07.123456789Z|1|2|3|a1=612|a2=-3.50e1|b_10_c=0");

    @Test
    void onlyTheFreeDigitsOfAShapeMayDiffer() {
        Shape shape = new Shape(bytes("..a1=20.5|b2=7"), 2, bytes("||=20.5|||=7"));
        assertEquals(13, shape.end(bytes(" a1=99.0|b2=0 "), 1, 14));
        assertEquals(12, shape.end(bytes("a1=20.5|b2=77"), 0, 12));
        for (String other : List.of("a2=20.5|b2=7", "a1=20.5|b3=7", "a1=2x.5|b2=7", "a1=2005|b2=7", "a1=20.5|b2=:", "a1=20.5|b2=")) {
            assertEquals(-1, shape.end(bytes(other), 0, other.length()), other);
        }
    }

    @Test
    void afterManyAlikeEveryChangeOfAByteIsJudgedAsWithoutThem() {
        for (String model : MODELS) {
            for (int at = 0; at <= model.length(); at++) {
                for (int value = 0; value < 256; value++) {
                    byte[] changed = bytes("xyz" + model + ";1");
                    changed[3 + at] = (byte) value;
                    assertJudgedAlike(usedTo(model), changed, 3, changed.length);
                }
            }
        }
    }

    @Test
    void afterManyAlikeNothingBehindTheEndCounts() {
        for (String model : MODELS) {
            byte[] longer = bytes(model + "9;" + model);
            for (int to = 0; to <= longer.length; to++) {
                assertJudgedAlike(usedTo(model), longer, 0, to);
            }
        }
    }

    /** A refused payload has overwritten some of the places that the shape stands for. */
    @Test
    void noPayloadInAStreamIsJudgedByOneThatWasRefusedOrUnlike() {
        Random random = new Random(1);
        Payload used = new Payload();
        String model = MODELS.get(0);
        for (int i = 0; i < 100_000; i++) {
            model = random.nextInt(40) == 0 ? MODELS.get(random.nextInt(MODELS.size())) : model;
            int from = random.nextInt(9);
            byte[] line = bytes(" ".repeat(from) + model);
            if (random.nextInt(5) == 0) {
                line[from + random.nextInt(model.length())] = (byte) "0123456789|.-;=aZ".charAt(random.nextInt(17));
            }
            assertJudgedAlike(used, line, from, line.length);
        }
    }

    @Test
    void ofManyAlikeAllFollowButTheLast() {
        for (String model : MODELS) {
            byte[] run = bytes((model + ";").repeat(3 * Shape.BLOCK + 1) + model);
            Payload payload = new Payload();
            payload.read(run, 0, run.length);
            assertEquals(5, payload.following(run.length, 5));
            assertEquals(3 * Shape.BLOCK - 1, payload.following(run.length - model.length() - 1, Integer.MAX_VALUE));
            assertEquals(3 * Shape.BLOCK, payload.following(run.length, Integer.MAX_VALUE));
        }
    }

    @Test
    void whateverByteIsChangedThoseThatFollowAreValidAndOfTheSameSensor() {
        for (String model : MODELS) {
            int step = model.length() + 1;
            for (int at = step - 1; at < 3 * step; at++) {
                for (int value = 0; value < 256; value++) {
                    byte[] run = bytes((model + ";").repeat(Payload.ALIKE + 2));
                    Payload payload = usedTo(model);
                    run[at] = (byte) value;
                    int following = payload.read(run, 0, run.length) < 0 ? 0 : payload.following(run.length, 3);
                    for (int i = 1; i <= following; i++) {
                        payload.advance(1);
                        assertEquals(judgement(new Payload(), run, i * step, run.length), places(payload, payload.end(), run));
                        assertEquals(";" + model.substring(0, model.indexOf('|', 5)), text(run, i * step - 1, payload.to(Payload.SENSOR)));
                        assertEquals(Payload.SEPARATOR, run[payload.end()]);
                    }
                }
            }
        }
    }

    private static String text(byte[] line, int from, int to) {
        return new String(line, from, to - from, StandardCharsets.ISO_8859_1);
    }

    private static Payload usedTo(String model) {
        Payload payload = new Payload();
        byte[] line = bytes(" " + model);
        for (int i = 0; i <= Payload.ALIKE; i++) {
            assertEquals(line.length, payload.read(line, 1, line.length), model);
        }
        return payload;
    }

    private static void assertJudgedAlike(Payload used, byte[] line, int from, int to) {
        assertEquals(judgement(new Payload(), line, from, to), judgement(used, line, from, to),
                () -> text(line, from, to));
    }

    private static List<Object> judgement(Payload payload, byte[] line, int from, int to) {
        int end = payload.read(line, from, to);
        return end < 0 ? List.of(payload.fault()) : places(payload, end, line);
    }

    private static List<Object> places(Payload payload, int end, byte[] line) {
        List<Object> all = new ArrayList<>(List.of(end, payload.isEmpty(), payload.buf() == line));
        for (int field = 0; field < Payload.FIELDS; field++) {
            all.addAll(List.of(payload.from(field), payload.to(field)));
        }
        for (int i = 0; i < payload.further(); i++) {
            all.addAll(List.of(payload.nameFrom(i), payload.nameTo(i), payload.valueFrom(i), payload.valueTo(i)));
        }
        return all;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
