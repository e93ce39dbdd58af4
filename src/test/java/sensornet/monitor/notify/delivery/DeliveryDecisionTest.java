package sensornet.monitor.notify.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.monitor.notify.Notices.addressed;
import static sensornet.monitor.notify.Notices.cleared;
import static sensornet.monitor.notify.Notices.late;
import static sensornet.monitor.notify.Notices.raised;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.FullTier;

/** What the page says of an alarm is what the channels get. The siren waits for 10 minutes, Anna for 30 and Ben for 45. */
@FullTier
class DeliveryDecisionTest {
    private static final long MINUTE = 60_000;
    private static final ChannelSpec OWNER = ChannelSpec.of("owner", ChannelSpec.Kind.NTFY, 0);

    private final SendingGroup group = SendingGroup.ofThree(OWNER, ChannelSpec.of("siren", ChannelSpec.Kind.RUN, 10 * MINUTE));

    @BeforeEach
    void addPeople() {
        group.any().logbook.append("maria", new Person("Anna", 30 * MINUTE, "1", "owner").edit(""));
        group.any().logbook.append("maria", new Person("Ben", 45 * MINUTE, "2", "owner").edit(""));
        group.run(MINUTE);
    }

    /** With the minutes since the alarm. */
    private String told() {
        List<String> all = group.nodes.get("c").state.told(group.hushed::contains, group.now, group.now - MINUTE).get("f").stream()
                .map(told -> told.channel() + " " + told.state().word() + " " + told.at() / MINUTE).toList();
        return String.join(", ", all);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "''         | owner sent 0, siren due 10, Anna due 30, Ben due 45 | 0",
        "Anna       | Anna sent 0                                         | 0",
        "Ben,Anna   | Anna sent 0, Ben due 45                             | 0",
        "owner,Anna | owner sent 0, Anna due 30                           | 0",
        "siren      | siren due 10                                        | 10",
        "siren,Anna | siren due 10, Anna due 30                           | 10",
        "lost,Anna  | Anna sent 0, owner sent 0                           | 0"})
    void eachRecipientOfAnAlarmIsNotifiedAtTheTimeShownAsDue(String to, String expected, long firstDelayMinutes) {
        group.hand(addressed(raised("f"), to));
        group.run(MINUTE);
        assertEquals(expected, told());
        assertEquals(firstDelayMinutes * MINUTE, group.any().state.firstDelayMs(to));
        group.run(50 * MINUTE);
        assertEquals(expected.replace("due", "sent"), told());
    }

    @Test
    void acknowledgedAlarmIsNotSentToAPersonWhoseDelayBecomesTheShortest() {
        group.hand(addressed(raised("f"), "Anna,Ben"));
        group.run(MINUTE);
        group.hushed.add("f");
        group.any().logbook.append("maria", new Person("Anna", 60 * MINUTE, "1", "owner").edit(""));
        group.run(MINUTE);
        assertEquals("Anna sent 0, Ben stopped 0", told());
    }

    @Test
    void acknowledgementStopsEscalationToTheRemainingRecipients() {
        group.hand(raised("f"));
        group.run(11 * MINUTE);
        group.hushed.add("f");
        assertEquals("owner sent 0, siren sent 10, Anna stopped 0, Ben stopped 0", told());
    }

    @Test
    void messageWaitingForAFailingChannelIsShownAsFailing() {
        group.service = (host, send) -> send.channel().equals(OWNER) ? SendResult.failed("down") : SendResult.refused("no");
        group.hand(addressed(raised("f"), "owner,siren,Anna"));
        group.run(11 * MINUTE);
        assertEquals("owner failing 0, siren failing 10, Anna due 30", told());
    }

    @Test
    void messageHeldForBatchingIsShownAsDueAndNotAsFailing() {
        group.hand(addressed(raised("f"), "owner"));
        assertEquals("owner due 0", told());
    }

    @Test
    void deliveredAlarmIsNotReroutedWhenItsChannelIsLost() {
        group.start("d", ChannelSpec.of("boss", ChannelSpec.Kind.NTFY, 0));
        group.hand(addressed(raised("f"), "boss"));
        group.run(30_000);
        group.kill("d");
        group.run(MINUTE);
        assertEquals("boss sent 0", told());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"Ben,Anna | Anna", "owner,Anna | owner", "siren,Ben | Ben siren"})
    void pastAlarmSkipsDelayedRecipientsOnlyIfAnotherIsNotifiedAtOnce(String to, String expected) {
        group.hand(late(addressed(raised("f"), to)), late(addressed(cleared("f"), to)));
        group.run(MINUTE);
        assertEquals(List.of(expected.split(" ")),
                List.of("Anna", "Ben", "owner", "siren").stream().filter(channel -> !group.received(channel).isEmpty()).toList());
    }
}
