package sensornet.base;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class HttpResponseStreamTest {
    private static final String OK = "HTTP/1.1 200 OK\r\n";
    private static final String CHUNKED = OK + "transfer-encoding: Chunked\r\n\r\n";

    @Test
    void aCompleteResponseGivesItsBodyAndATruncatedOneFails() throws IOException {
        Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            List<String> chunks = random.ints(1 + random.nextInt(5), 1, 30).mapToObj("0\r\n"::repeat).toList();
            String body = String.join("", chunks);
            String chunked = chunks.stream().map(chunk -> Integer.toHexString(chunk.length()) + ";x\r\n" + chunk + "\r\n")
                    .collect(Collectors.joining("", CHUNKED, ""));
            String wire = random.nextBoolean() ? chunked : OK + "Content-Length: " + body.length() + "\r\n\r\n" + body;
            assertEquals(body, body(wire + "0\r\n\r\nmore"));
            String truncated = wire.substring(0, random.nextInt(wire.length()));
            assertThrows(EOFException.class, () -> body(truncated), truncated);
        }
    }

    @Test
    void nonStandardResponseStillYieldsItsStatusAndBody() throws IOException {
        for (String wire : List.of("HTTP/1.1 200 OK", OK, "HTTP/1.0 200\n\n", "HTTP/2 200\r\n\r\n", OK + "siren is on\r\n: x\r\n\r\n")) {
            assertEquals(200, response(wire).status(), wire);
        }
        assertEquals("on", body(OK + "Content-Length: two\r\n\r\non"));
        assertEquals("on", body("HTTP/1.1 200 OK\r\r\nContent-Length: 2\r\r\n\r\r\non and more"));
        assertEquals("°", body(OK + "  Content-Length: 1\r\n  Content-Length: 2\r\n  \r\n° and more"));
    }

    @Test
    void interim100ResponseIsSkipped() throws IOException {
        assertEquals("abc", body("HTTP/1.1 100 Continue\r\nContent-Length: 1\r\n\r\n" + OK + "\r\nabc"));
    }

    @Test
    void responseWithStatus204Or304HasAnEmptyBody() throws IOException {
        assertEquals("", body("HTTP/1.1 204 No Content\r\n\r\nabc"));
        assertEquals("", body("HTTP/1.1 304 Not Modified\r\nContent-Length: 3\r\n\r\n"));
    }

    @Test
    void malformedOrTruncatedResponsesFailWithStableMessages() {
        assertEquals("its answer is not HTTP", failure("SSH-2.0\r\n"));
        assertEquals("it closed the connection", failure(""));
        assertEquals("it closed the connection", failure(CHUNKED + "1\r\na\r\n"));
        assertEquals("the answer broke off", failure(CHUNKED + "2\r\na"));
        assertEquals("the answer broke off", failure(OK + "Content-Length: 2\r\n\r\na"));
        assertEquals("a line of its answer is too long", failure("x".repeat(300_000)));
        assertEquals("a chunk of its answer has no size", failure(CHUNKED + "zz\r\n"));
    }

    @Test
    void oversizedHeadersAndChunkLinesFailButALongBodyIsRead() throws IOException {
        String headers = "X: y\r\n".repeat(50_000);
        String line = "x".repeat(300_000);
        for (String wire : List.of(OK + headers + "\r\n", OK + "X: " + line + "\r\n\r\n", CHUNKED + "0\r\n" + headers + "\r\n",
                CHUNKED + "0;" + line + "\r\n\r\n", "HTTP/1.1 100\r\n\r\n".repeat(20_000) + OK + "\r\n")) {
            assertThrows(IOException.class, () -> body(wire));
        }
        assertEquals(line, body(OK + "\r\n" + line));
    }

    @Test
    @Timeout(60)
    void aStreamGivesEachChunkAtOnceAndShowsWhetherMoreHasArrived() throws IOException {
        try (PipedOutputStream server = new PipedOutputStream(); InputStream socket = new PipedInputStream(server)) {
            server.write((CHUNKED + "2\r\na\n\r\n2\r\nb\n\r\n").getBytes(UTF_8));
            InputStream response = new HttpResponseStream(socket);
            byte[] block = new byte[100];
            assertEquals(2, response.read(block));
            assertTrue(response.available() > 0, "the next chunk is in the buffer");
            assertEquals(2, response.read(block));
            assertEquals(0, response.available());
            assertEquals(0, response.read(block, 0, 0));
            server.write("1\r\n\n\r\n".getBytes(UTF_8));
            assertTrue(response.available() > 0, "the next chunk is in the socket");
            assertEquals('\n', response.read());
        }
    }

    private static HttpResponseStream response(String wire) throws IOException {
        return new HttpResponseStream(new ByteArrayInputStream(wire.getBytes(UTF_8)));
    }

    private static String body(String wire) throws IOException {
        InputStream response = response(wire);
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        for (int c = response.read(); c >= 0; c = response.read()) {
            body.write(c);
        }
        return body.toString(UTF_8);
    }

    private static String failure(String wire) {
        return assertThrows(IOException.class, () -> body(wire)).getMessage();
    }
}
