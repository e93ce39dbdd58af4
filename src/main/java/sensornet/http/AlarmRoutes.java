package sensornet.http;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import sensornet.alarm.Rule;
import sensornet.alarm.RuleException;
import sensornet.alarm.RuleParser;
import sensornet.alarm.Spans;
import sensornet.json.JsonWriter;

/** {@code /alarms} and the paths below it, and {@code /retire}. */
public final class AlarmRoutes {
    private static final int MOST_SENSORS = 100;
    private static final int HISTORY = 100;
    private static final int MOST_HISTORY = 10_000;

    private final AlarmService alarms;
    /** A trial and the history read whole files, and anybody who sees the page may ask for them. */
    private final Semaphore readers = new Semaphore(2);

    private AlarmRoutes(AlarmService alarms) {
        this.alarms = alarms;
    }

    /** @param front not started yet */
    public static void serve(HttpFront front, AlarmService alarms) {
        AlarmRoutes routes = new AlarmRoutes(alarms);
        front.serve("/alarms", routes::board);
        front.serve("/alarms/limits", routes::limits);
        front.serve("/alarms/history", routes::history);
        front.serve("/alarms/try", routes::trial);
        front.serveChange("/alarms/add", request -> {
            String rule = request.text("rule");
            return routes.change(request, (desk, now) -> desk.add(rule, now));
        });
        front.serveChange("/alarms/remove", request -> {
            String rule = request.text("rule");
            return routes.change(request, (desk, now) -> desk.remove(rule, now));
        });
        front.serveChange("/alarms/ack", request -> {
            String subject = request.text("sensor");
            String comment = request.text("comment", "");
            return routes.change(request, (desk, now) -> desk.acknowledge(subject, comment, now));
        });
        front.serveChange("/alarms/snooze", request -> {
            String subject = request.text("sensor");
            String length = request.text("for");
            return routes.change(request, (desk, now) -> desk.snooze(subject, length, now));
        });
        front.serveChange("/alarms/test", request -> AlarmJson.receipts(alarms.test(request.author())));
        front.serveChange("/retire", request -> {
            String host = request.text("host");
            boolean undo = request.flag("undo");
            return routes.change(request, (desk, now) -> desk.retire(host, undo, now));
        });
    }

    private String change(ChangeRequest request, AlarmService.Request what) throws IOException {
        return new JsonWriter().beginObject().member("text", alarms.change(request.author(), what)).endObject().toString();
    }

    private void board(HttpExchange exchange) throws IOException {
        long quiet = new Query(exchange, "quiet").number("quiet", MOST_SENSORS, 0);
        Answers.json(exchange, AlarmJson.board(alarms.board(), alarms.channels(), quiet));
    }

    private void limits(HttpExchange exchange) throws IOException {
        Query query = new Query(exchange, "sensor");
        if (query.all("sensor").size() > MOST_SENSORS) {
            throw query.refuse("sensor", "given at most " + MOST_SENSORS + " times");
        }
        Answers.json(exchange, AlarmJson.limits(alarms.limits(query.all("sensor"))));
    }

    private void history(HttpExchange exchange) throws IOException {
        Query query = new Query(exchange, "limit", "sensor");
        int most = (int) Math.min(MOST_HISTORY, query.number("limit", HISTORY, 1));
        String sensor = query.text("sensor", null);
        read(exchange, () -> AlarmJson.history(alarms.history(sensor, most)));
    }

    private void trial(HttpExchange exchange) throws IOException {
        Query query = new Query(exchange, "rule", "since");
        try {
            Rule rule = RuleParser.parse(query.text("rule", ""));
            long from = System.currentTimeMillis() - Spans.parse(query.text("since", "30d"));
            read(exchange, () -> AlarmJson.trial(rule, from, alarms.trial(rule, from)));
        } catch (RuleException e) {
            throw new Query.Refused(e.getMessage());
        }
    }

    @FunctionalInterface
    private interface Reader<E extends Exception> {
        String json() throws E;
    }

    private <E extends Exception> void read(HttpExchange exchange, Reader<E> reader) throws IOException, E {
        if (!readers.tryAcquire()) {
            Answers.text(exchange, 503, "this peer is reading its record for two other questions about alarms: ask again in a moment\n");
            return;
        }
        String json;
        try {
            json = reader.json();
        } finally {
            readers.release();
        }
        Answers.json(exchange, json);
    }
}
