package sensornet.sensor.listen;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Seeded properties of the readers of requests. */
class RequestPropertiesTest {
    private final Random random = new Random(49);

    @Test
    void bodyRoundTripsInAnyFramingAndALargeOneReservesMemoryOnce() throws IOException {
        for (int round = 0; round < 200; round++) {
            byte[] body = new byte[random.nextBoolean() ? random.nextInt(50_000) : RequestReader.SMALL_BODY - 1 + random.nextInt(4)];
            if (random.nextBoolean()) {
                random.nextBytes(body);
            }
            RequestReader reader = new RequestReader(new ByteArrayInputStream(request(body)), OutputStream.nullOutputStream());
            AtomicInteger reserved = new AtomicInteger();
            assertArrayEquals(body, reader.body(reader.head(), bytes -> assertEquals(0, reserved.getAndSet(bytes))), "round " + round);
            assertTrue(body.length <= Math.max(RequestReader.SMALL_BODY, reserved.get()), "round " + round);
            assertFalse(reader.awaitRequest());
        }
    }

    private byte[] request(byte[] body) throws IOException {
        boolean isPacked = random.nextBoolean();
        byte[] sent = isPacked ? DeviceRoutesTest.gzip(body) : body;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(("POST /in HTTP/1.1\r\n" + (isPacked ? "Content-Encoding: gzip\r\n" : "")).getBytes(UTF_8));
        if (random.nextBoolean()) {
            out.writeBytes(("Content-Length: " + sent.length + "\r\n\r\n").getBytes(UTF_8));
            out.writeBytes(sent);
            return out.toByteArray();
        }
        out.writeBytes("Transfer-Encoding: chunked\r\n".getBytes(UTF_8));
        for (int at = 0, size; at < sent.length; at += size) {
            size = Math.min(sent.length - at, 1 + random.nextInt(1 << random.nextInt(15)));
            out.writeBytes(("\r\n" + Integer.toHexString(size) + "\r\n").getBytes(UTF_8));
            out.write(sent, at, size);
        }
        out.writeBytes("\r\n0\r\n\r\n".getBytes(UTF_8));
        return out.toByteArray();
    }

    @Test
    void urlEncodedFormValueRoundTrips() {
        for (int round = 0; round < 500; round++) {
            StringBuilder text = new StringBuilder("x");
            random.ints(8, 0, 12).forEach(i -> text.append("&=?%+ 2é°#\n/".charAt(i)));
            String value = text + "x";
            assertEquals(Map.of("a", value, "b", "1"), FormFields.parse("a=" + URLEncoder.encode(value, UTF_8) + "&b=1", UTF_8));
        }
    }

    @Test
    @Tag("long")
    void mutatedRequestsGiveReadingsOrAOneLineRejection() {
        List<byte[]> seeds = RequestFuzz.seeds();
        byte[] telling = "0123456789-.,|e=&\n\" {}".getBytes(UTF_8);
        int plain = 0;
        for (int round = 0; round < 800; round++) {
            byte[] input = seeds.get(round % seeds.size()).clone();
            for (int i = random.nextInt(3); i >= 0; i--) {
                input[random.nextInt(input.length)] = random.nextInt(8) == 0 ? (byte) random.nextInt()
                        : telling[random.nextInt(telling.length)];
            }
            RequestFuzz.fuzzerTestOneInput(input);
            plain += PlainLines.read(null, input) == null ? 0 : 1;
        }
        assertTrue(plain > 10, "the fast path took " + plain);
    }
}
