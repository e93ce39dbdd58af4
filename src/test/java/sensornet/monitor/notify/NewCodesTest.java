package sensornet.monitor.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.domain.health.Finding;
import sensornet.monitor.notify.delivery.DrillSent;
import sensornet.monitor.notify.delivery.Person;
import sensornet.monitor.notify.delivery.Phone;
import sensornet.monitor.notify.delivery.PhoneAnswer;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.MemoryLogbooks;

class NewCodesTest {
    private static final long HOUR = Duration.ofHours(1).toMillis();

    private long now = 1_000 * HOUR;
    private final Logbook logbook = new MemoryLogbooks(() -> now).host("a");
    private int salts;
    private final PeopleDesk desk = new PeopleDesk(logbook, Notices.settings("owner=ntfy://127.0.0.1:1/lab"), () -> "salt" + ++salts);

    @BeforeEach
    void giveAnnaANewCode() {
        apply(desk.add("Anna", Optional.empty(), ""));
        apply(desk.add("Ben", Optional.empty(), ""));
        logbook.append("", new PhoneAnswer(annasTarget(), now, List.of("test")).edit());
        apply(desk.newCode("Anna", Optional.empty(), ""));
    }

    @Test
    void phoneIsReportedADayAfterItsNewCodeDespiteADelayEditUntilItTaps() {
        now += 23 * HOUR;
        apply(desk.setDelay("Anna", Duration.ZERO));
        assertThat(findings()).isEmpty();
        now += HOUR;
        assertThat(findings()).containsExactly("phone_unconfirmed ADVICE Anna");
        logbook.append("", new PhoneAnswer(annasTarget(), now, List.of("test")).edit());
        assertThat(findings()).isEmpty();
    }

    @Test
    void anotherNewCodeRestartsTheDayAndRemovalLeavesNoEntry() {
        now += 24 * HOUR;
        apply(desk.newCode("Anna", Optional.empty(), ""));
        assertThat(findings()).isEmpty();
        apply(desk.remove("Anna"));
        assertThat(logbook.all("notify.code")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"buttons_refused", "buttons_local"})
    void findingIsOmittedWhileHerOwnButtonsCannotWork(String kind) {
        now += 24 * HOUR;
        assertThat(findings(Finding.advice(kind, "Anna", "text", ""))).isEmpty();
        assertThat(findings(Finding.advice(kind, "Ben", "text", ""))).hasSize(1);
    }

    @Test
    void findingIsOmittedOnceADrillIsOverdue() {
        logbook.append("", new DrillSent(annasTarget(), "drill", now, now, now).edit());
        now += 71 * HOUR;
        assertThat(findings()).hasSize(1);
        now += HOUR;
        assertThat(findings()).isEmpty();
    }

    private void apply(PeopleDesk.Decision decision) {
        logbook.append("maria", decision.edits(), outcome -> { });
    }

    private String annasTarget() {
        return desk.people().get(0).traits().target();
    }

    private List<String> findings(Finding... others) {
        List<Phone> phones = Person.all(logbook).stream()
                .map(each -> Phone.of(logbook, each.name(), true, each.traits().target())).toList();
        return NewCodes.findings(logbook, phones, List.of(others), now).stream()
                .map(found -> found.kind() + " " + found.severity() + " " + found.subject()).toList();
    }
}
