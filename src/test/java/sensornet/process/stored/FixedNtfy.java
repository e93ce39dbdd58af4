package sensornet.process.stored;

import com.sun.net.httpserver.HttpServer;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import sensornet.process.Await;

/**
 * A stand-in for ntfy that has the same address in every run, because a logbook ties people and pauses to their channel's address. It
 * accepts messages for {@link #URL}, and demands a pause of a day for {@link #LIMITED_URL}.
 */
final class FixedNtfy implements Closeable {
    /** This port lies below those that other tests use. */
    private static final int PORT = 18_477;
    static final String URL = "ntfy://127.0.0.1:" + PORT + "/lab";
    static final String LIMITED_URL = "ntfy://limited@127.0.0.1:" + PORT + "/limited";

    private final HttpServer server = HttpServer.create();

    FixedNtfy() throws IOException {
        this(true);
    }

    /** Waits for the port, which a test in another checkout may be using. */
    private FixedNtfy(boolean hasLimit) throws IOException {
        Await.until("port " + PORT + " is free", this::tryToBind);
        server.createContext("/", exchange -> {
            try (exchange) {
                boolean isLimited = hasLimit && exchange.getRequestHeaders().containsKey("Authorization");
                if (isLimited) {
                    exchange.getResponseHeaders().add("Retry-After", "86400");
                }
                exchange.sendResponseHeaders(isLimited ? 429 : 200, -1);
            }
        });
        server.start();
    }

    /** Returns a server that accepts messages for {@link #LIMITED_URL} too. */
    static FixedNtfy acceptingAll() throws IOException {
        return new FixedNtfy(false);
    }

    private boolean tryToBind() {
        try {
            server.bind(new InetSocketAddress("127.0.0.1", PORT), 0);
            return true;
        } catch (BindException e) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
