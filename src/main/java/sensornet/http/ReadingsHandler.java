package sensornet.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import sensornet.client.ReadingFeed;
import sensornet.export.IdentityLines;
import sensornet.export.RowFilter;
import sensornet.export.RowFormat;
import sensornet.export.RowOutput;
import sensornet.journal.Positions;
import sensornet.model.ViewId;
import sensornet.query.SensorTable;
import sensornet.query.SensorTable.Last;
import sensornet.status.StatusSource.Views;

/**
 * {@code /readings?from=1&follow&format=csv|json|influx&limit=N&sensor=ID&since=T&until=T&quantity=NAME&identity}:
 * delivered readings in sequence order, from any number on or, without one, from the first that is held. With {@code follow} it continues with new readings. While it
 * has nothing to send, it sends an empty line now and then as a sign of life. If a merge changes rows that were already
 * sent, a line that begins with {@code #changed} says so, and one that begins with {@code #from} if readings that come next
 * have left; in JSON these are objects. Then the stream ends, unless its rows have their {@code identity}. With {@code identity=batch} the position is
 * not in each row but in a separate line after many rows, because it can be longer than all the rest. Other lines name the
 * view in which the rows after them were ordered.
 */
final class ReadingsHandler implements HttpHandler {
    /** Each takes a thread. */
    static final int MOST_STREAMS = 6;
    /** Requests that end have their own share, so that streams that follow for ever do not keep them out. */
    static final int MOST_OTHERS = 3;
    private static final int ROWS_AT_A_TIME = 4_096;
    private static final long LOOK_EVERY_MS = 25;
    private static final long SIGN_OF_LIFE_NANOS = 5_000_000_000L;

    private final Path directory;
    private final Supplier<Views> views;
    private final LongSupplier delivered;
    private final SensorTable sensors;
    private final BooleanSupplier inView;
    private final LongSupplier nanos;
    private final Semaphore streams = new Semaphore(MOST_STREAMS);
    private final Semaphore others = new Semaphore(MOST_OTHERS);

    /** The parameters of a client's request. */
    private record Wanted(boolean anywhere, long from, String after, long limit, boolean follow, boolean identity,
                          boolean batches, RowFormat format, RowFilter filter) {
        static Wanted of(HttpExchange exchange) throws Query.Refused {
            Query query = new Query(exchange, "from", "after", "identity", "limit", "follow", "format", "sensor", "since", "until", "quantity");
            RowFormat format = RowFormat.named(query.text("format", "csv"));
            if (format == null) {
                throw query.refuse("format", "one of csv, json, influx");
            }
            boolean batches = query.text("identity", "").equals("batch");
            boolean identity = batches || query.flag("identity");
            if (identity && format == RowFormat.INFLUX) {
                throw query.refuse("format", "csv or json with identity");
            }
            String after = query.text("after", null);
            if (after != null && (query.has("from") || !Positions.isPosition(after))) {
                throw query.has("from") ? new Query.Refused("from and after exclude each other")
                        : query.refuse("after", "a position that a peer gave");
            }
            try {
                return new Wanted(after == null && !query.has("from"), query.number("from", 1, 1), after,
                        query.number("limit", Long.MAX_VALUE, 0), query.flag("follow"), identity, batches, format,
                        RowFilter.parse(query.all("sensor"), query.text("since", null), query.text("until", null), query.all("quantity")));
            } catch (IllegalArgumentException e) {
                throw new Query.Refused(e.getMessage());
            }
        }
    }

    /** @param inView whether this peer is in a view, so that its record is complete */
    ReadingsHandler(Path directory, Supplier<Views> views, LongSupplier delivered, SensorTable sensors, BooleanSupplier inView) {
        this(directory, views, delivered, sensors, inView, System::nanoTime);
    }

    ReadingsHandler(Path directory, Supplier<Views> views, LongSupplier delivered, SensorTable sensors, BooleanSupplier inView,
                    LongSupplier nanos) {
        this.nanos = nanos;
        this.directory = directory;
        this.views = views;
        this.delivered = delivered;
        this.sensors = sensors;
        this.inView = inView;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        Wanted wanted = Wanted.of(exchange);
        Semaphore places = wanted.follow ? streams : others;
        if (!places.tryAcquire()) {
            Answers.text(exchange, 503, "more than " + (wanted.follow ? MOST_STREAMS : MOST_OTHERS) + " streams at a time: close one, or use another peer\n");
            return;
        }
        try (Replay replay = wanted.after != null ? new Replay(directory, views, wanted.after)
                : Replay.from(directory, views, delivered.getAsLong(), wanted.from)) {
            if (replay.differs() && !inView.getAsBoolean()) {
                // It may only be behind, as after a start with an empty directory. Then a client that began late would get everything.
                Answers.text(exchange, 503, "this peer is looking for its group and does not know that position yet: ask again in a moment\n");
                return;
            }
            stream(exchange, replay, wanted);
        } catch (NoSuchFileException e) {
            Answers.text(exchange, 503, "there is no journal yet\n");
        } finally {
            places.release();
        }
    }

    private void stream(HttpExchange exchange, Replay replay, Wanted wanted) throws IOException {
        if (!Answers.begin(exchange, wanted.format == RowFormat.JSON ? "application/x-ndjson"
                : wanted.format == RowFormat.CSV ? "text/csv; charset=utf-8" : "text/plain; charset=utf-8")) {
            return;
        }
        OutputStream out = new BufferedOutputStream(exchange.getResponseBody(), 64 * 1024);
        IdentityLines lines = new IdentityLines(wanted.identity, wanted.format, text -> line(out, text));
        long first = wanted.after == null ? wanted.from : Positions.number(wanted.after) + 1;
        // A continued stream has already had its header. With identities it gets one again, because its columns are read
        // by name.
        RowOutput rows = new RowOutput(wanted.format, first == 1 || first < replay.first() || wanted.identity, () -> further(wanted.filter), lines);
        pump(replay, first, wanted, rows, lines, out);
        out.close();
    }

    /** The further quantities of the sensors that are asked for. */
    private Set<String> further(RowFilter filter) {
        Set<String> names = new TreeSet<>();
        for (Last l : sensors.sensors()) {
            if (filter.sensors().isEmpty() || filter.sensors().contains(l.id())) {
                l.further().stream().filter(filter::hasQuantity).forEach(names::add);
            }
        }
        return names;
    }

    private void pump(Replay replay, long first, Wanted wanted, RowOutput rows, IdentityLines lines, OutputStream out) throws IOException {
        long end = wanted.follow ? Long.MAX_VALUE : delivered.getAsLong();
        long left = wanted.limit;
        long sentAt = nanos.getAsLong();
        boolean buffered = false;
        long expected = first;
        ViewId view = null;
        while (left > 0) {
            long common = replay.settle();
            if (common >= 0) {
                note(out, wanted, "changed", common, "a merge of two groups has changed the record behind sequence " + common);
                buffered = true;
                expected = replay.hasPassed() ? common : common + 1;
                if (!wanted.identity) {
                    return;
                }
            }
            if (replay.next() > end) {
                break;
            }
            List<Replay.Item> batch = replay.read(Math.min(end, delivered.getAsLong()), ROWS_AT_A_TIME);
            if (!batch.isEmpty() && batch.get(0).seq() > expected) {
                // Who does not say where to begin gets a file that other programs can read, and lacks nothing that is held.
                if (!wanted.anywhere || expected > first) {
                    note(out, wanted, "from", batch.get(0).seq(), "the readings before it have left the record");
                    buffered = true;
                }
            }
            for (Replay.Item item : batch) {
                expected = item.seq() + 1;
                String[] some = left > 0 ? wanted.filter.apply(item.fields()) : null;
                if (some != null) {
                    ViewId its = wanted.batches ? replay.viewOf(item) : null;
                    if (its != null && !its.equals(view)) {
                        view = its;
                        line(out, ReadingFeed.VIEW + view.epoch() + "/" + view.leader().id());
                    }
                    lines.of(some[1], item.origin(), item.n(), wanted.identity && !wanted.batches ? replay.positionOf(item) : "");
                    rows.row(some);
                    left--;
                    buffered = true;
                }
            }
            if (wanted.batches && !batch.isEmpty() && left > 0) {
                line(out, ReadingFeed.REACHED + replay.position());
                buffered = true;
            }
            boolean due = nanos.getAsLong() - sentAt > SIGN_OF_LIFE_NANOS; // also in the middle of a long record of which little is wanted
            if (due && !buffered) {
                line(out, ""); // this also detects a client that has gone
            }
            if (due || buffered && replay.next() > delivered.getAsLong()) {
                out.flush();
                buffered = false;
                sentAt = nanos.getAsLong();
            } else if (batch.isEmpty() && !pause()) {
                return;
            }
        }
        rows.end();
    }

    private static void note(OutputStream out, Wanted wanted, String what, long seq, String text) throws IOException {
        line(out, wanted.format == RowFormat.JSON ? "{\"" + what + "\":" + seq + ",\"note\":\"" + text + "\"}" : "#" + what + " " + seq + " " + text);
    }

    private static boolean pause() {
        try {
            Thread.sleep(LOOK_EVERY_MS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static void line(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.US_ASCII));
        out.write('\n');
    }
}
