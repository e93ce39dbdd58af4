package sensornet.http;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Semaphore;
import sensornet.base.json.JsonWriter;
import sensornet.monitor.catalog.CatalogDesk;
import sensornet.monitor.summary.DrillStatus;
import sensornet.monitor.summary.Summaries;
import sensornet.monitor.summary.SummaryBook;
import sensornet.monitor.summary.SummaryList;
import sensornet.monitor.summary.SummaryText;
import sensornet.replication.logbook.Logbook;

/** Serves {@code /summary}, {@code /drill} and their subpaths. */
final class SummaryRoutes {
    @FunctionalInterface
    private interface Request {
        CatalogDesk.Decision decide() throws ChangeRefused;
    }

    private final Summaries summaries;
    private final Logbook logbook;
    /** Limits concurrent summary texts, because each reads a day of history and any dashboard viewer may request one. */
    private final Semaphore readers = new Semaphore(2);

    SummaryRoutes(Summaries summaries) {
        this.summaries = summaries;
        logbook = summaries.book().logbook();
    }

    void serve(HttpFront front) {
        front.serve("/summary", exchange -> Answers.json(exchange, SummaryList.of(summaries.book(), System.currentTimeMillis()).json()));
        front.serve("/summary/text", this::text);
        front.serveChange("/summary/add", List.of("schedule"), r -> change(r, () -> summaries.add(r.text("schedule"))));
        front.serveChange("/summary/remove", List.of("schedule"),
                r -> change(r, () -> summaries.book().remove(r.text("schedule").replaceFirst("\\.0$", ""))));
        front.serveChange("/summary/check", List.of("by"), r -> change(r,
                () -> SummaryBook.check(r.text("by", "").isBlank() ? r.author() : r.text("by"), System.currentTimeMillis())));
        front.serve("/drill", this::drill);
        front.serveChange("/drill/set", List.of("schedule"),
                r -> change(r, () -> summaries.drills().set(r.text("schedule"), System.currentTimeMillis())));
        front.serveChange("/drill/off", List.of(), r -> change(r, () -> summaries.drills().off()));
    }

    private void drill(HttpExchange exchange) throws IOException {
        LogbookChanges.awaitCatchUp(logbook);
        Answers.json(exchange, DrillStatus.json(summaries.drills(), System.currentTimeMillis()));
    }

    private String change(ChangeRequest request, Request action) throws ChangeRefused {
        LogbookChanges.awaitCatchUp(logbook);
        try {
            CatalogDesk.Decision decision = action.decide();
            LogbookChanges.awaitConfirmed(LogbookChanges.append(logbook, request.author(), decision.edits()));
            return new JsonWriter().beginObject().member("text", decision.text()).endObject().toString();
        } catch (IllegalArgumentException e) {
            throw new ChangeRefused(400, e.getMessage());
        }
    }

    private void text(HttpExchange exchange) throws IOException {
        LogbookChanges.awaitCatchUp(logbook);
        if (!readers.tryAcquire()) {
            Answers.text(exchange, 503, "this peer is busy with two other summaries: try again in a moment\n");
            return;
        }
        SummaryText summary;
        try {
            summary = summaries.lastDay();
        } finally {
            readers.release();
        }
        JsonWriter json = new JsonWriter().beginObject().member("title", summary.title()).member("text", summary.text())
                .member("period", summary.period()).name("remarks").beginArray();
        summary.head().stream().skip(1).forEach(json::value);
        json.endArray().name("sensors").beginArray();
        summary.sensors().forEach(row -> json.beginObject().member("name", row.name()).member("figures", row.figures()).endObject());
        Answers.json(exchange, json.endArray().endObject().toString());
    }
}
