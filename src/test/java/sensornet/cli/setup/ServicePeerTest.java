package sensornet.cli.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.cli.common.Opt;
import sensornet.client.ChangeAccess;
import sensornet.replication.store.directory.DataDirectory;

/** Setup's own limit is zero here, so only a fetch lets it wait. */
class ServicePeerTest {
    private static final String FETCHING = status("\"from a: 40 % done, about 3 min left\"", "");
    private static final String ALONE = status("null", "{\"id\":\"b\"}");
    private static final String JOINED = status("null", "{\"id\":\"a\"},{\"id\":\"b\"}");
    private static final String NEWS = "This host is fetching the group's readings from a: 40 % done, about 3 min left.";

    @TempDir
    Path dir;
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    private static String status(String fetching, String members) {
        return "{\"peer\":{\"id\":\"b\",\"phase\":\"JOINING\",\"fetching\":" + fetching + "},\"view\":{\"members\":[" + members
                + "]},\"log\":{},\"missing\":[]}";
    }

    /** The peer gives these answers, and then the last one for ever. */
    private boolean awaitTwoHosts(String... answers) throws IOException {
        HostOptions options = new HostOptions(dir.resolve("etc"));
        options.set(Opt.DATA_DIR, dir.resolve("data").toString());
        options.set(Opt.PEER_ID, "b");
        AtomicInteger asked = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/status", exchange -> {
            byte[] body = answers[Math.min(asked.getAndIncrement(), answers.length - 1)].getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        DataDirectory inUse = DataDirectory.lock(options.peerDir());
        try (inUse) {
            server.start();
            new ChangeAccess("t".repeat(32), "127.0.0.1:" + server.getAddress().getPort(), "g", 1, "").write(options.peerDir());
            PrintStream out = new PrintStream(said, true, UTF_8);
            return new ServicePeer(options, options.check(), null, out)
                    .awaitHosts(2, Duration.ZERO, new Prompter(InputStream.nullInputStream(), out, false));
        } finally {
            server.stop(0);
        }
    }

    @Test
    @Tag("long")
    void setupWaitsPastItsTimeoutAndShowsProgressWhileHistoryIsFetched() throws IOException {
        assertTrue(awaitTwoHosts(FETCHING, FETCHING, FETCHING, JOINED));
        assertEquals(NEWS, said.toString(UTF_8).strip());
    }

    @Test
    void waitTimesOutSilentlyIfNoHistoryIsBeingFetched() throws IOException {
        assertTrue(awaitTwoHosts(JOINED));
        assertFalse(awaitTwoHosts(ALONE));
        assertEquals("", said.toString(UTF_8));
    }

    @Test
    @Tag("long")
    void setupStopsWaitingIfTheHistoryFetchEndsWithThePeerStillAlone() throws IOException {
        assertFalse(awaitTwoHosts(FETCHING, FETCHING, ALONE));
        assertEquals(NEWS, said.toString(UTF_8).strip());
    }
}
