package sensornet.bridge.mqtt;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Answers {@code /readings} like a peer, with frequent signs of life. */
final class FakePeer {
    private static final String HEADER = "sequence,timestamp,sensor_id,temperature_c,humidity_pct,pressure_hpa,origin,n,position\n";
    private static final Pattern AFTER = Pattern.compile("after=x-(\\d+)");
    private static final Pattern LIMIT = Pattern.compile("limit=(\\d+)");

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<String> rows = new ArrayList<>();
    private final AtomicInteger signs = new AtomicInteger();
    private volatile int expired;

    FakePeer() throws IOException {
        server.createContext("/", this::answer);
        server.setExecutor(threads);
        server.start();
    }

    /** @param values temperature, humidity and pressure, as in a CSV file */
    synchronized FakePeer add(Instant time, String sensor, String values) {
        int n = rows.size() + 1;
        rows.add(n + "," + time + "," + sensor + "," + values + ",a/1," + n + ",x-" + n + "\n");
        notifyAll();
        return this;
    }

    /** Adds the only reading of another host. It keeps its identity if it is removed and added again, as in a merge. */
    synchronized void addFromOtherHost(String sensor) {
        int n = rows.size() + 1;
        rows.add(n + "," + Instant.now() + "," + sensor + ",1,,,b/1,1,x-" + n + "\n");
        notifyAll();
    }

    synchronized void removeLast() {
        rows.removeLast();
    }

    /** Lets the first readings expire. */
    FakePeer expire(int readings) {
        expired = readings;
        return this;
    }

    private void answer(HttpExchange exchange) throws IOException {
        String query = String.valueOf(exchange.getRequestURI().getQuery());
        Matcher after = AFTER.matcher(query);
        int next = after.find() ? Integer.parseInt(after.group(1)) : 0;
        Matcher limit = LIMIT.matcher(query);
        int left = limit.find() ? Integer.parseInt(limit.group(1)) : Integer.MAX_VALUE;
        exchange.sendResponseHeaders(200, 0);
        try (OutputStream out = exchange.getResponseBody()) {
            out.write(HEADER.getBytes(StandardCharsets.US_ASCII));
            if (next < expired) {
                next = expired;
                out.write(("#from " + (next + 1) + "\n").getBytes(StandardCharsets.US_ASCII));
            }
            while (left > 0 && exchange.getRequestURI().getPath().equals("/readings")) {
                List<String> more = rowsFrom(next, query.contains("follow")).stream().limit(left).toList();
                left -= more.size();
                next += more.size();
                out.write((String.join("", more) + "\n").getBytes(StandardCharsets.US_ASCII));
                out.flush();
                if (!query.contains("follow")) {
                    break;
                }
                signs.incrementAndGet();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized List<String> rowsFrom(int next, boolean follow) throws InterruptedException {
        if (follow && next >= rows.size()) {
            wait(100);
        }
        return List.copyOf(rows.subList(Math.min(next, rows.size()), rows.size()));
    }

    /** How often it has written to a client that follows. */
    int signs() {
        return signs.get();
    }

    String address() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    void stop() {
        server.stop(0);
        threads.shutdownNow();
    }
}
