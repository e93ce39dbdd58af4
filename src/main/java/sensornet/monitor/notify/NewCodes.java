package sensornet.monitor.notify;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import sensornet.domain.health.Finding;
import sensornet.monitor.notify.delivery.Person;
import sensornet.monitor.notify.delivery.Phone;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;

/**
 * Remembers when a person got a new code, and reports a phone that may never have subscribed to it. The time has a logbook entry of its
 * own, keyed by the person's salt, because a change of the delay rewrites the {@link Person}.
 */
public final class NewCodes {
    public static final String KIND = "notify.code";
    private static final long GRACE_MS = Duration.ofHours(24).toMillis();
    /** Under these findings, a subscribed phone could not confirm either. */
    private static final Set<String> BUTTON_PROBLEMS = Set.of(Finding.BUTTONS_REFUSED, Finding.BUTTONS_LOCAL);

    private NewCodes() {
    }

    static Edit issued(Person person) {
        return Edit.put(KIND, person.salt(), Map.of());
    }

    static Stream<Edit> removal(Logbook logbook, Person person) {
        return logbook.get(KIND, person.salt()).stream().map(event -> Edit.remove(KIND, event.key()));
    }

    /**
     * @param others the group's other findings
     * @param now milliseconds since 1970
     */
    public static List<Finding> findings(Logbook logbook, List<Phone> phones, List<Finding> others, long now) {
        return Person.all(logbook).stream()
                .filter(person -> logbook.get(KIND, person.salt()).filter(issued -> now - issued.timeMs() >= GRACE_MS).isPresent())
                .filter(person -> phones.stream().anyMatch(phone -> isOf(phone, person) && needsAdvice(phone, others, now)))
                .map(person -> finding(person.name())).toList();
    }

    private static boolean isOf(Phone phone, Person person) {
        return phone.target().equals(person.traits().target());
    }

    /** An overdue phone already has the finding {@code phone_unanswered}. */
    private static boolean needsAdvice(Phone phone, List<Finding> others, long now) {
        boolean hasButtonProblem = others.stream()
                .anyMatch(other -> BUTTON_PROBLEMS.contains(other.kind()) && other.subject().equals(phone.name()));
        return phone.answer().isEmpty() && !phone.isOverdue(now) && !hasButtonProblem;
    }

    private static Finding finding(String name) {
        String test = "peer person test " + name;
        return Finding.advice("phone_unconfirmed", name, "alarms may not reach " + name + ", whose phone has not confirmed its new code",
                "run " + test + ", and tap \"I hear it\"; if the phone does not ring, scan the code of peer person show " + name)
                .withCommand(test);
    }
}
