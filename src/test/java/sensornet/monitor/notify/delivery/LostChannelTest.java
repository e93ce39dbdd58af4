package sensornet.monitor.notify.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.monitor.notify.Notices.addressed;
import static sensornet.monitor.notify.Notices.cleared;
import static sensornet.monitor.notify.Notices.raised;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sensornet.domain.health.Finding;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.delivery.ChannelSpec.Kind;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.monitor.notify.message.Errand;

/** What becomes of a message whose channel no running host has. */
class LostChannelTest {
    private static final long MINUTE = 60_000;
    private static final ChannelSpec HOOK = ChannelSpec.of("hook", Kind.WEBHOOK, 0);
    private static final ChannelSpec PHONE = ChannelSpec.of("phone", Kind.NTFY, 0);
    private static final ChannelSpec BOSS = ChannelSpec.of("boss", Kind.MAIL, 30 * MINUTE);
    private static final ChannelSpec SIREN = ChannelSpec.of("siren", Kind.RUN, 30 * MINUTE);

    private static List<String> standIns(ChannelSpec... running) {
        SendingGroup group = SendingGroup.ofThree(running);
        group.hand(addressed(raised("f"), "gone"));
        group.run(MINUTE);
        return Stream.of(running).map(ChannelSpec::id).filter(id -> !group.received(id).isEmpty()).toList();
    }

    @Test
    void alarmForALostChannelIsReroutedPreferringPeopleToProgramsThenUndelayedChannels() {
        assertEquals(List.of("phone"), standIns(SIREN, HOOK, BOSS, PHONE));
        assertEquals(List.of("boss"), standIns(SIREN, HOOK, BOSS));
        assertEquals(List.of("hook"), standIns(SIREN, HOOK));
        assertEquals(List.of("siren"), standIns(SIREN));
    }

    private static List<String> lost(SendingGroup group) {
        return LostChannels.findings(group.any().logbook, List.of()).stream().map(Finding::subject).sorted().toList();
    }

    @Test
    void commandChannelMissingAfterAHostIsWipedIsReportedForSevenDaysOrUntilRestored() {
        ChannelSpec sms = ChannelSpec.of("sms", Kind.RUN, 0);
        SendingGroup group = SendingGroup.ofThree(PHONE);
        group.start("d", PHONE, SIREN, HOOK, sms, ChannelSpec.of("lamp", Kind.RUN, 0));
        group.start("d", PHONE, SIREN, HOOK, sms);
        assertEquals(List.of(), lost(group), "a host with its data has removed a channel on purpose");

        group.start("d", group.logbooks.restart("d", false), PHONE);
        group.start("d", PHONE);
        group.run(MINUTE);
        assertEquals(List.of("siren", "sms"), lost(group), "a join line would have brought the hook");
        assertEquals(1, LostChannels.findings(group.any().logbook, List.of("sms")).size(), "another host has the SMS");
        group.start("d", PHONE, sms);
        group.run((7 * 24 * 60 - 2) * MINUTE);
        assertEquals(List.of("siren"), lost(group));
        group.run(2 * MINUTE);
        assertEquals(List.of(), lost(group));
    }

    @Test
    void summaryForALostChannelIsReroutedButAStatusReplyIsNot() {
        SendingGroup group = new SendingGroup();
        group.traits.put("phone", new ChannelTraits("ntfy", "topic", false, 0));
        group.start("a", PHONE).logbook.append("", new Memo(Notice.digest("1"), "daily", "Day", "all", "gone", true, "", List.of()).edit());
        group.any().logbook.append("", Memo.brief(Notice.digest("2"), "status", "Status", "all", "gone").edit());
        group.run(MINUTE);
        assertEquals(List.of("Day"),
                group.errands(Errand.Tell.class).stream().map(sent -> ((Errand.Tell) sent.send().errand()).memo().title()).toList());
    }

    @Test
    void largeBacklogDropsAnUndeliveredClearedAlarmAfterAnHour() {
        SendingGroup group = new SendingGroup();
        group.start("a");
        group.start("b", PHONE);
        group.kill("b");
        Stream<Notice> open = IntStream.range(0, 3_000).mapToObj(i -> raised("s" + i));
        group.hand(Stream.concat(open, Stream.of(raised("f"), cleared("f"))).toArray(Notice[]::new));
        group.run(59 * MINUTE);
        assertEquals(3_002, group.any().logbook.all(Notice.KIND).size());
        group.run(2 * MINUTE);
        assertEquals(3_000, group.any().logbook.all(Notice.KIND).size());
    }
}
