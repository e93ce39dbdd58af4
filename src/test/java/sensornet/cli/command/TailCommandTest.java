package sensornet.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import sensornet.cli.common.UsageException;
import sensornet.process.Await;

class TailCommandTest {
    private static final int ALL = 6;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private HttpServer server;
    private int asked;
    private volatile String query;
    /** How many rows come before the connection breaks. */
    private int atOnce;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        asked++;
        query = exchange.getRequestURI().getQuery();
        int done = Integer.parseInt(exchange.getRequestURI().getQuery().replaceAll(".*after=(x-)?(\\d+).*", "$2"));
        StringBuilder text = new StringBuilder("sequence,timestamp,sensor_id,temperature_c,humidity_pct,pressure_hpa,origin,n,position\n");
        for (int i = done + 1; i <= Math.min(ALL, done + atOnce); i++) {
            text.append(i).append(",2026-01-01T00:00:00Z,s,1,,,a/1,").append(i).append(",\n#at x-").append(i).append('\n');
        }
        exchange.sendResponseHeaders(200, text.length() + (done + atOnce < ALL ? 1 : 0));
        exchange.getResponseBody().write(text.toString().getBytes(StandardCharsets.US_ASCII));
        exchange.getResponseBody().flush();
        exchange.close();
    }

    private int tail(String... options) throws IOException, UsageException {
        return tail(out, options);
    }

    private int tail(OutputStream to, String... options) throws IOException, UsageException {
        TailCommand command = new TailCommand();
        String[] words = Stream.concat(Stream.of("--peer", "127.0.0.1:" + server.getAddress().getPort()), Stream.of(options))
                .toArray(String[]::new);
        return command.run(new CommandLine(command.spec()).parseArgs(words), new PrintStream(to), new PrintStream(new ByteArrayOutputStream()));
    }

    private void serve(String path, Supplier<String> json) {
        server.createContext(path, exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(json.get().getBytes(StandardCharsets.US_ASCII));
            exchange.close();
        });
    }

    /** A peer that still fetches the record knows no names, and "Fridge" could be an id too. */
    @Test
    @Tag("long")
    void aFollowerAsksForANameOnlyWhenThePeerHasJoinedAndThenAsksForItsIds() {
        atOnce = ALL;
        AtomicInteger looks = new AtomicInteger();
        serve("/status", () -> "{\"peer\":{\"id\":\"a\",\"phase\":\"\"},\"log\":{},\"missing\":[],\"view\":{\"in_force\":"
                + (looks.incrementAndGet() > 1) + "}}");
        serve("/sensors", () -> looks.get() > 1 ? "{\"sensors\":[{\"name\":\"Fridge\",\"ids\":[\"s\"]}]}" : "{}");
        AtomicBoolean isFirst = new AtomicBoolean(true);
        OutputStream endsTheTest = new OutputStream() {
            @Override
            public void write(int b) {
                if (isFirst.getAndSet(false)) { // the command writes again when the process ends
                    throw new CancellationException();
                }
            }
        };
        assertTimeoutPreemptively(Await.PATIENCE, () -> assertThrows(CancellationException.class,
                () -> tail(endsTheTest, "--follow", "--sensor", "Fridge", "--quantity", "temperature_c")));
        assertTrue(query.contains("&sensor=s&quantity=temperature_c"), query);
    }

    /** A peer ends an answer that is not read for half a minute. A slow program behind the pipe makes this happen again and again. */
    @Test
    @Tag("long")
    void anAnswerThatBreaksOffIsContinuedAsOftenAsItGetsFurther() throws IOException, UsageException {
        atOnce = 1;
        assertEquals(0, tail());
        assertEquals(ALL + 1, out.toString().lines().count());
    }

    @Test
    @Tag("long")
    void itGivesUpIfItGetsNoFurther() {
        assertThrows(IOException.class, this::tail);
        assertEquals(3, asked);
    }
}
