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
import sensornet.json.JsonWriter;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookEvent;

/** {@code /logbook?kind=KIND&last=N}: the events in the order of their arrival, as a JSON array with one of them on each line. */
public final class LogbookHandler implements HttpHandler {
    public static final String PATH = "/logbook";
    public static final int MAX_LAST = 500;

    private final Logbook logbook;
    private final HistoryQuestions questions = new HistoryQuestions();

    public LogbookHandler(Logbook logbook) {
        this.logbook = logbook;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        Query query = new Query(exchange, "kind", "last");
        List<String> kinds = query.all("kind");
        long last = query.number("last", 0, 1);
        if (last > MAX_LAST) {
            throw query.refuse("last", "at most " + MAX_LAST);
        }
        questions.ask(exchange, () -> {
            if (Answers.begin(exchange, "application/json")) {
                try (Writer out = new BufferedWriter(new OutputStreamWriter(exchange.getResponseBody(), StandardCharsets.UTF_8))) {
                    write(kinds, (int) last, out);
                }
            }
        });
    }

    /** An event is held back until the next one shows whether a comma follows. After a failure the array stays open. */
    private void write(List<String> kinds, int last, Writer out) throws IOException {
        Deque<LogbookEvent> held = new ArrayDeque<>();
        out.write("[\n");
        try {
            logbook.history(event -> {
                if (kinds.isEmpty() || kinds.contains(event.kind())) {
                    held.add(event);
                }
                if (held.size() > Math.max(1, last)) {
                    LogbookEvent oldest = held.remove();
                    if (last == 0) {
                        line(oldest, true, out);
                    }
                }
                return true;
            });
            while (!held.isEmpty()) {
                line(held.remove(), !held.isEmpty(), out);
            }
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
        out.write("]\n");
    }

    private static void line(LogbookEvent event, boolean more, Writer out) {
        JsonWriter json = new JsonWriter().beginObject().member("id", event.id().toString())
                .member("time", Instant.ofEpochMilli(event.timeMs()).toString()).member("host", event.host())
                .member("author", event.author()).member("action", event.action().name().toLowerCase(Locale.ROOT))
                .member("kind", event.kind()).member("key", event.key()).name("fields").beginObject();
        event.fields().forEach(json::member);
        try {
            out.write(json.endObject().endObject() + (more ? ",\n" : "\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
