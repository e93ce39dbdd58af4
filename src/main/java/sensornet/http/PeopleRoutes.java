package sensornet.http;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import sensornet.base.json.JsonWriter;
import sensornet.domain.health.Finding;
import sensornet.monitor.notify.PeopleDesk;
import sensornet.monitor.notify.PersonText;
import sensornet.monitor.notify.delivery.ChannelHealth;
import sensornet.monitor.notify.delivery.Person;
import sensornet.monitor.notify.delivery.Phone;
import sensornet.monitor.notify.delivery.Receipt;
import sensornet.monitor.summary.DrillBook;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;

/**
 * Serves {@code /people} and its subpaths. Even {@code /people/show} needs the owner's token, because anyone who knows a person's ntfy
 * topic can acknowledge alarms.
 */
final class PeopleRoutes {
    /** All routes accept these members, because {@code peer person} sends the same body to several of them. */
    private static final List<String> MEMBERS = List.of("name", "after", "base", "new_code");
    private static final String HOW_TO_REVOKE =
            "revoke it under 'Who can make changes' in the dashboard's menu, or with peer link --revoke ";

    private final PeopleDesk desk;
    private final LinkDesk links;
    private final Logbook logbook;
    private final AlarmService alarms;
    private final DrillBook drills;
    /** Supplies this host's channel findings, which are up to date right after a test message. */
    private final Supplier<List<Finding>> findings;

    @FunctionalInterface
    private interface Request {
        PeopleDesk.Decision decide() throws ChangeRefused;
    }

    PeopleRoutes(PeopleDesk desk, LinkDesk links, AlarmService alarms, DrillBook drills, Supplier<List<Finding>> findings) {
        this.desk = desk;
        this.links = links;
        logbook = links.logbook();
        this.alarms = alarms;
        this.drills = drills;
        this.findings = findings;
    }

    void serve(HttpFront front) {
        front.serve("/people", exchange -> Answers.json(exchange, list()));
        front.serveChange("/people/add", MEMBERS, guarded(r -> change(r, () -> desk.add(r.text("name"), delay(r), r.text("base", "")))));
        front.serveChange("/people/set", MEMBERS, guarded(r -> change(r, () -> set(r))));
        front.serveChange("/people/remove", MEMBERS, guarded(r -> change(r, () -> remove(r.text("name")))));
        front.serveChange("/people/show", MEMBERS, guarded(r -> json(desk.show(r.text("name")), "")));
        front.serveChange("/people/test", MEMBERS, guarded(this::test));
    }

    private Change guarded(Change change) {
        return LogbookChanges.guarded(logbook, change);
    }

    private String list() {
        LogbookChanges.awaitCatchUp(logbook);
        List<ChannelHealth> channels = alarms.channels();
        JsonWriter json = new JsonWriter().beginObject().name("people").beginArray();
        for (Person person : desk.people()) {
            String problem = channels.stream().filter(channel -> channel.person().equals(person.name())).map(ChannelHealth::warning)
                    .filter(warning -> !warning.isEmpty()).findFirst().orElse("");
            Phone phone = Phone.of(logbook, person.name(), true, person.traits().target());
            json.beginObject().member("name", person.name()).member("after_seconds", person.afterMs() / 1000.0)
                    .member("told", PersonText.when(person.afterMs())).member("problem", problem)
                    .member("phone", phone.text(System.currentTimeMillis(), drills.zone()))
                    .member("answered", phone.answer().map(answer -> Instant.ofEpochMilli(answer.at()).toString()).orElse(null))
                    .endObject();
        }
        json.endArray().name("bases").beginArray();
        desk.bases().forEach(json::value);
        return json.endArray().member("obstacle", desk.obstacle()).member("public_server", desk.usesPublicServer()).endObject().toString();
    }

    private static Optional<Duration> delay(ChangeRequest request) throws ChangeRefused {
        return Optional.ofNullable(request.text("after", null)).map(PersonText::delay);
    }

    private PeopleDesk.Decision set(ChangeRequest request) throws ChangeRefused {
        if (request.flag("new_code")) {
            return withoutLinks(desk.newCode(request.text("name"), delay(request), request.text("base", "")));
        }
        return desk.setDelay(request.text("name"), PersonText.delay(request.text("after")));
    }

    private PeopleDesk.Decision remove(String name) {
        try {
            return withoutLinks(desk.remove(name));
        } catch (IllegalArgumentException refusal) {
            if (links.revokeIfAny(name).isEmpty()) {
                throw refusal;
            }
            String valid = PersonText.name(name);
            throw new IllegalArgumentException(refusal.getMessage() + " (the link for " + valid + " still allows changes: "
                    + HOW_TO_REVOKE + valid + ")", refusal);
        }
    }

    /** Also revokes the links of the person's name. Those edits come first, so that a crash cannot leave a link without its person. */
    private PeopleDesk.Decision withoutLinks(PeopleDesk.Decision decision) {
        return links.revokeIfAny(decision.name()).map(revocation -> {
            List<String> lines = new ArrayList<>(decision.text().lines().toList());
            lines.set(0, lines.get(0) + " " + revocation.summary());
            List<Edit> edits = Stream.concat(revocation.edits().stream(), decision.edits().stream()).toList();
            return new PeopleDesk.Decision(decision.name(), String.join("\n", lines) + revocation.warning(), edits, decision.topic());
        }).orElseGet(() -> withWarningAboutOtherLinks(decision));
    }

    /** Names the links that belong to no recipient. One of them may be this person's under another name, but only the owner can tell. */
    private PeopleDesk.Decision withWarningAboutOtherLinks(PeopleDesk.Decision decision) {
        List<String> recipients = desk.people().stream().map(Person::name).toList();
        List<String> others = links.links().stream().map(NamedLink::name)
                .filter(name -> recipients.stream().noneMatch(name::equalsIgnoreCase)).toList();
        if (others.isEmpty()) {
            return decision;
        }
        String warning = "\nWarning: no link was revoked, since none is named " + decision.name() + ". Links that belong to no recipient: "
                + String.join(", ", others) + ". If " + decision.name() + " has such a link, " + HOW_TO_REVOKE + "NAME.";
        return new PeopleDesk.Decision(decision.name(), decision.text() + warning, decision.edits(), decision.topic());
    }

    private String change(ChangeRequest request, Request action) throws ChangeRefused {
        PeopleDesk.Decision decision;
        CompletableFuture<Logbook.Outcome> outcome;
        synchronized (this) { // Without the lock, a duplicate request could add the same person twice.
            decision = action.decide();
            outcome = LogbookChanges.append(logbook, request.author(), decision.edits());
        }
        LogbookChanges.awaitConfirmed(outcome);
        boolean revokesLink = decision.edits().stream().anyMatch(edit -> edit.kind().equals(NamedLink.KIND));
        return json(decision, revokesLink ? links.absenceWarning() : "");
    }

    private static String json(PeopleDesk.Decision decision, String warning) {
        JsonWriter json = new JsonWriter().beginObject().member("name", decision.name()).member("text", decision.text() + warning);
        decision.topic().ifPresent(topic -> {
            json.member("topic", topic.name()).member("server", topic.server()).name("advice").beginArray();
            topic.advice().forEach(json::value);
            json.endArray();
            ShareRoutes.withQrCode(json, topic.appLink());
        });
        return json.endObject().toString();
    }

    /** Sends a person a test message. An ntfy server with accounts may accept the owner's topic but refuse this topic or its buttons. */
    private String test(ChangeRequest request) throws IOException {
        // This call refuses an unknown person, whose test would go to other people's phones.
        String name = desk.show(request.text("name")).name();
        // Ping channels also get every test, but their receipts say nothing about this person's phone.
        List<Receipt> receipts = alarms.test(request.author(), name).stream()
                .filter(receipt -> receipt.channel().equals(name) || receipt.channel().startsWith(name + "#")).toList();
        boolean isSent = receipts.stream().anyMatch(receipt -> receipt.status() == Receipt.Status.SENT);
        List<String> lines = new ArrayList<>();
        lines.add(isSent ? "A test message was sent to " + name + "." : "Warning: the test message has not reached " + name + ".");
        receipts.stream().filter(receipt -> receipt.status() == Receipt.Status.FAILED).forEach(receipt -> lines.add("Warning: on "
                + receipt.host() + ", " + receipt.problem() + "."));
        if (!isSent) {
            lines.add("Try again in a minute. If it still fails, check that the server is running and lets the hosts write to this topic.");
        }
        findings.get().stream().filter(found -> found.kind().equals(Finding.BUTTONS_REFUSED) && found.subject().equals(name))
                .forEach(found -> lines.add("Warning: " + found.line()));
        return new JsonWriter().beginObject().member("text", String.join("\n", lines)).member("sent", isSent).endObject().toString();
    }
}
