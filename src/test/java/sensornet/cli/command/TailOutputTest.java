package sensornet.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.client.HttpText;
import sensornet.client.ReadingFeed;
import sensornet.client.ReadingProgress;
import sensornet.feed.format.RowFilter;
import sensornet.feed.format.RowFormat;

/** What is written down has been printed, whatever becomes of the output and the file. */
class TailOutputTest {
    private static final String HEADER = "sequence,timestamp,sensor_id,temperature_c,humidity_pct,pressure_hpa";
    private static final String TWO = HEADER + ",origin,n,position\n" + "1,2026-01-01T00:00:00Z,s,1,,,a/1,1,\n"
            + "2,2026-01-01T00:00:00Z,s,2,,,a/1,2,\n";

    @TempDir
    Path dir;

    private final List<String> told = new ArrayList<>();
    private HttpServer server;
    private String answer = TWO + "#at x-2\n";

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            try (OutputStream out = exchange.getResponseBody()) {
                out.write(answer.getBytes(StandardCharsets.US_ASCII));
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void tail(OutputStream out, ResumeFile file) throws IOException {
        ReadingProgress progress = file.load();
        TailOutput output = new TailOutput(out, RowFormat.CSV, true, List::of, false,
                RowFilter.parse(List.of(), null, null, List.of()), progress, file, told::add);
        new ReadingFeed(new HttpText(null), progress, 1, false, output).read("127.0.0.1:" + server.getAddress().getPort(), "");
        output.end();
    }

    @Test
    void whatAFullDiskDidNotTakeIsPrintedAgain() throws IOException {
        Path path = dir.resolve("sent");
        try (ResumeFile file = new ResumeFile(path)) {
            OutputStream full = new OutputStream() {
                @Override
                public void write(int b) throws IOException {
                    throw new IOException("No space left on device");
                }
            };
            assertThrows(IOException.class, () -> tail(full, file));
            assertFalse(Files.exists(path));
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            tail(out, file);
            assertEquals(3, out.toString().lines().count(), out.toString());
            out.reset();
            answer = answer.replace("#at x-2", "#at y-2"); // from another peer, all of it again
            tail(out, file);
            assertEquals(HEADER + "\n", out.toString());
        }
    }

    @Test
    void twoReadersDoNotShareAFile() throws IOException {
        try (ResumeFile file = new ResumeFile(dir.resolve("sent"))) {
            String message = assertThrows(IOException.class, () -> new ResumeFile(dir.resolve("sent"))).getMessage();
            assertTrue(message.startsWith("another 'peer tail' is using "), message);
        }
        new ResumeFile(dir.resolve("sent")).close();
    }

    @Test
    void aPeerThatGivesNoIdentityIsNamed() throws IOException {
        answer = HEADER + "\n1,2026-01-01T00:00:00Z,s,1,,\n";
        try (ResumeFile file = new ResumeFile(dir.resolve("sent"))) {
            String message = assertThrows(IOException.class, () -> tail(new ByteArrayOutputStream(), file)).getMessage();
            assertTrue(message.contains("runs a release without resumable positions"), message);
        }
    }

    @Test
    void aFileThatHadSteppedAsideAtACrashStillCounts() throws IOException {
        try (ResumeFile file = new ResumeFile(dir.resolve("sent"))) {
            tail(new ByteArrayOutputStream(), file);
            String saved = file.load().text();
            Files.move(dir.resolve("sent"), dir.resolve("sent.being-replaced"));
            assertEquals(saved, file.load().text());
        }
    }
}
