package sensornet.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import sensornet.base.json.JsonWriter;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.NewCodes;
import sensornet.monitor.notify.delivery.Person;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.Past;

/** Serves {@code /logbook?kind=KIND&last=N&news}: a JSON array of events in order of arrival, one per line. */
public final class LogbookHandler implements HttpHandler {
    public static final String PATH = "/logbook";
    public static final int MAX_LAST = 500;
    private static final Set<String> ALARMS = Set.of("alarm.raised", "alarm.cleared");
    private static final Set<String> KEYED_BY_SALT = Set.of(Person.KIND, NewCodes.KIND);

    private final Logbook logbook;
    private final HistoryQuestions questions = new HistoryQuestions();

    public LogbookHandler(Logbook logbook) {
        this.logbook = logbook;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        Query query = new Query(exchange, "kind", "last", "news");
        List<String> kinds = query.all("kind");
        boolean onlyNews = query.flag("news");
        Predicate<LogbookEvent> wanted = event -> (kinds.isEmpty() || kinds.contains(event.kind())) && (!onlyNews || isNews(event));
        long last = query.number("last", 0, 1);
        if (last > MAX_LAST) {
            throw query.refuse("last", "at most " + MAX_LAST);
        }
        Function<LogbookEvent, String> keyOf = LinkPass.hasOpened(exchange) ? LogbookHandler::keyWithoutSalt : LogbookEvent::key;
        questions.ask(exchange, () -> {
            if (Answers.begin(exchange, "application/json")) {
                try (Writer out = new BufferedWriter(new OutputStreamWriter(exchange.getResponseBody(), StandardCharsets.UTF_8))) {
                    write(wanted, (int) last, keyOf, out);
                }
            }
        });
    }

    /** Returns whether the event is a user's action, the start or end of an alarm, or the end of a snooze, rather than bookkeeping. */
    private static boolean isNews(LogbookEvent event) {
        boolean isAlarm = ALARMS.contains(event.kind()) && event.action() != Edit.Action.REMOVE;
        return !event.field(Edit.SUMMARY).isEmpty() && (!event.author().isEmpty() || isAlarm || event.kind().equals("alarm.snooze"));
    }

    /** Writes the events as a JSON array, left unclosed on failure. Each event is held back until it is known whether a comma follows. */
    private void write(Predicate<LogbookEvent> wanted, int last, Function<LogbookEvent, String> keyOf, Writer out) throws IOException {
        Deque<LogbookEvent> held = new ArrayDeque<>();
        out.write("[\n");
        try {
            if (last > 0) {
                held.addAll(Past.ask(logbook, past -> past.last(0, Long.MAX_VALUE, wanted, last)));
            } else {
                logbook.history(event -> {
                    if (wanted.test(event)) {
                        held.add(event);
                    }
                    if (held.size() > 1) {
                        writeLine(held.remove(), keyOf, true, out);
                    }
                    return true;
                });
            }
            while (!held.isEmpty()) {
                writeLine(held.remove(), keyOf, !held.isEmpty(), out);
            }
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
        out.write("]\n");
    }

    /** A person's key is her salt. Together with the owner's topic it would give her topic, so a colleague gets only a digest. */
    private static String keyWithoutSalt(LogbookEvent event) {
        return KEYED_BY_SALT.contains(event.kind()) ? Notice.digest(event.key()) : event.key();
    }

    private static void writeLine(LogbookEvent event, Function<LogbookEvent, String> keyOf, boolean more, Writer out) {
        JsonWriter json = new JsonWriter().beginObject().member("id", event.id().toString())
                .member("time", Instant.ofEpochMilli(event.timeMs()).toString()).member("host", event.host())
                .member("author", event.author()).member("action", event.action().name().toLowerCase(Locale.ROOT))
                .member("kind", event.kind()).member("key", keyOf.apply(event)).name("fields").beginObject();
        event.fields().forEach(json::member);
        try {
            out.write(json.endObject().endObject() + (more ? ",\n" : "\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
