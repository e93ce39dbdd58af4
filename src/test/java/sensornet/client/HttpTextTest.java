package sensornet.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.tls.TestCa;

/** Who answers may be anybody: whatever is said, and however slowly, the question ends. */
class HttpTextTest {
    @Test
    void aNameThatNobodyKnowsIsNotTakenForAWrongPort() {
        assertEquals("the host name in http://attic.invalid:8080 is unknown: check its spelling, or use the IP address",
                assertThrows(IOException.class, () -> new HttpText(null).get("attic.invalid:8080", "/", 5_000, 100)).getMessage());
    }

    private static final String OK = "HTTP/1.1 200 OK\r\n";
    private static final Duration FOR_EVER = Duration.ofSeconds(30);

    private ServerSocket server;

    /** What the other end says to everybody, and then without end, a piece every few milliseconds. */
    private interface Stranger {
        void talk(OutputStream out) throws IOException, InterruptedException;
    }

    @BeforeEach
    void open() throws IOException {
        server = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    private String serve(Stranger stranger) {
        ServerSocket own = server; // a test may open the next one before this thread accepts again
        thread(() -> {
            while (true) {
                Socket socket = own.accept();
                thread(() -> {
                    try (socket) {
                        stranger.talk(socket.getOutputStream());
                        socket.shutdownOutput();
                        socket.getInputStream().readAllBytes();
                    }
                });
            }
        });
        return "127.0.0.1:" + server.getLocalPort();
    }

    private interface Body {
        void run() throws IOException, InterruptedException;
    }

    private static void thread(Body body) {
        Thread thread = new Thread(() -> {
            try {
                body.run();
            } catch (IOException | InterruptedException e) {
                // the other end has gone, or the test is over
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private static Stranger says(String text) {
        return out -> out.write(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static Stranger trickles(String start, String again) {
        return out -> {
            out.write(start.getBytes(StandardCharsets.US_ASCII));
            while (true) {
                out.write(again.getBytes(StandardCharsets.US_ASCII));
                Thread.sleep(20);
            }
        };
    }

    private static String refused(HttpText asker, String peer) {
        return assertTimeoutPreemptively(FOR_EVER, () -> assertThrows(IOException.class,
                () -> asker.get(peer, "/status", 300, 64 * 1024)).getMessage());
    }

    private String refused(Stranger stranger) {
        return refused(new HttpText(null), serve(stranger));
    }

    @Test
    @Tag("long")
    void anAnswerThatTricklesEndsAtTheDeadlineWhereverItIs() throws IOException {
        for (Stranger slow : List.of(trickles("", "H"), trickles(OK, "X: y\r\n"), trickles(OK + "X: ", "y"),
                trickles(OK + "\r\n", " "), trickles(OK + "Transfer-Encoding: chunked\r\n\r\n", "1\r\nx\r\n"),
                trickles(OK + "Content-Length: 60000\r\n\r\n", "x"))) {
            String line = refused(slow);
            assertTrue(line.contains("not complete within 300 ms"), line);
            server.close();
            open();
        }
    }

    @Test
    @Tag("long")
    void anAnswerThatNeverBeginsEndsAtTheDeadline() {
        assertTrue(refused(out -> Thread.sleep(60_000)).contains("no answer from http://127.0.0.1:"));
    }

    @Test
    @Tag("long")
    void aTlsHandshakeThatTricklesEndsAtTheDeadline() {
        String record = "\u0016\u0003\u0003\u0040\u0000";
        String line = refused(new HttpText(new TestCa("group").tls("a")), serve(trickles(record, "x")));
        assertTrue(line.contains("no answer from https://127.0.0.1:"), line);
    }

    @Test
    void aLongAnswerIsNotReadToItsEnd() {
        String line = refused(out -> {
            out.write((OK + "\r\n").getBytes(StandardCharsets.US_ASCII));
            byte[] block = new byte[64 * 1024];
            while (true) {
                out.write(block);
            }
        });
        assertTrue(line.contains("longer than 65536 bytes"), line);
        assertNotNull(refused(trickles(OK + "X: " + "y".repeat(20_000), "y")));
    }

    @Test
    void aRedirectionIsNotFollowed() {
        String line = refused(says("HTTP/1.1 302 Found\r\nLocation: http://127.0.0.1:1/\r\nContent-Length: 0\r\n\r\n"));
        assertTrue(line.contains("answers with status 302"), line);
    }

    @Test
    @Tag("long")
    void aRefusalIsShownWithItsReasonInOneLine() throws IOException {
        String why = "more than 6 streams at a time: close one, or use another peer";
        String line = refused(says("HTTP/1.1 503 Service Unavailable\r\n\r\n" + why + "\nmore"));
        assertTrue(line.endsWith("/status answers with status 503: " + why), line);
        String endless = refused(new HttpText(null), serveOnce("HTTP/1.1 400 Bad\r\n\r\n\u001b[2J" + "x".repeat(10_000)));
        assertTrue(endless.contains("400: ?[2Jxxx") && endless.length() < 300, endless);
        server.close();
        open();
        String slow = refused(trickles("HTTP/1.1 503 X\r\n\r\n", "x"));
        assertTrue(slow.endsWith("status 503"), slow);
    }

    @Test
    void anAnswerThatBreaksOffIsNone() {
        for (String cut : List.of("", "HTTP", OK, OK + "Content-Length: 5\r\n\r\nabc",
                OK + "Transfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n", OK + "Transfer-Encoding: chunked\r\n\r\nzz\r\n")) {
            assertNotNull(refused(new HttpText(null), serveOnce(cut)), cut);
        }
    }

    private String serveOnce(String text) {
        try {
            server.close();
            open();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
        return serve(says(text));
    }

    @Test
    void wholeAnswersAreReadInEveryForm() throws IOException {
        for (String whole : List.of("Content-Length: 5\r\n\r\nhello", "content-length:5\r\n\r\nhello and more", "\r\nhello",
                "Transfer-Encoding: chunked\r\n\r\n2\r\nhe\r\n3;x=y\r\nllo\r\n0\r\n\r\n")) {
            assertEquals("hello", new HttpText(null).get(serveOnce(OK + whole), "/", 20_000, 5), whole);
        }
    }

    @Test
    @Tag("long")
    void ofManyNoneHoldsUpTheOthersForLongerThanTheLimitOfAll() throws InterruptedException {
        String slow = serve(trickles(OK + "\r\n", " "));
        List<HttpText.Said> said = assertTimeoutPreemptively(FOR_EVER,
                () -> new HttpText(null).getAll(Collections.nCopies(200, slow), "/", 60_000, 500, 1 << 20));
        assertEquals(200, said.size());
        assertTrue(said.stream().allMatch(s -> s.failure() != null));
    }
}
