package sensornet.http;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import sensornet.base.json.JsonWriter;
import sensornet.replication.logbook.Logbook;

/** Serves {@code /links} and its subpaths. Only {@code /links/add} reveals a token, so showing a link is a POST too. */
final class LinkRoutes {
    private final LinkDesk desk;
    private final Logbook logbook;

    LinkRoutes(LinkDesk desk) {
        this.desk = desk;
        logbook = desk.logbook();
    }

    void serve(HttpFront front) {
        front.allowNamedLinks(token -> LinkPass.of(token, logbook, desk.keys()));
        front.serve("/links", exchange -> Answers.json(exchange, list()));
        front.serveChange("/links/add", List.of("name", "page"), LogbookChanges.guarded(logbook, this::add));
        front.serveChange("/links/remove", List.of("name"), LogbookChanges.guarded(logbook, this::remove));
        front.serveChange("/links/whoami", List.of(),
                request -> new JsonWriter().beginObject().member("name", request.caller().linkName()).endObject().toString());
    }

    private String list() {
        LogbookChanges.awaitCatchUp(logbook);
        JsonWriter json = new JsonWriter().beginObject().name("links").beginArray();
        for (NamedLink link : desk.links()) {
            json.beginObject().member("name", link.name()).member("since", Instant.ofEpochMilli(link.sinceMs()).toString())
                    .member("by", link.by()).endObject();
        }
        return json.endArray().member("obstacle", desk.obstacle().orElse(null)).endObject().toString();
    }

    private String add(ChangeRequest request) throws ChangeRefused {
        String page = request.text("page");
        LinkDesk.Shown shown;
        CompletableFuture<Logbook.Outcome> outcome;
        synchronized (this) { // Without the lock, a duplicate request could add a second link.
            shown = desk.add(request.text("name"));
            if (!ShareRoutes.isLink(page, shown.path())) {
                throw new ChangeRefused(400, "page must be " + ShareRoutes.VALID_PAGE + ", but is '" + Query.shown(page) + "'");
            }
            outcome = LogbookChanges.append(logbook, request.author(), shown.edits());
        }
        LogbookChanges.awaitConfirmed(outcome);
        JsonWriter json = new JsonWriter().beginObject().member("name", shown.name()).member("text", shown.text());
        return ShareRoutes.withQrCode(json, page + shown.path()).endObject().toString();
    }

    private String remove(ChangeRequest request) throws ChangeRefused {
        LinkDesk.Revocation revocation = desk.revoke(request.text("name"));
        LogbookChanges.awaitConfirmed(LogbookChanges.append(logbook, request.author(), revocation.edits()));
        String text = revocation.summary() + revocation.warning() + desk.absenceWarning();
        return new JsonWriter().beginObject().member("text", text).endObject().toString();
    }
}
