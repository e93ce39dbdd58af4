package sensornet.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.monitor.alarm.AlarmDesk;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.notify.delivery.Delivery;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.replication.logbook.Edit;
import sensornet.sim.AlarmHosts.Host;

/**
 * Shows the exception to guarantee A3 for a host that joins. Such a host has announced its channels before it had the group's logbook, so
 * the announcement has an old logical clock. The host then counts as the longest running, and gets the turn from one that is sending.
 */
@Tag("long")
class JoinWhileSendingTest {
    private static final long TICK_MS = 25;

    private record Request(Host sender, Delivery.Send send) {
    }

    private final ScenarioGroup g = ScenarioGroup.withLogbook(1, "A", "B", "C");
    private final DuplicateJudge duplicates = new DuplicateJudge();
    private final AlarmHosts hosts = new AlarmHosts(g, (host, time) -> -5, event -> { });
    private final List<Request> requests = new ArrayList<>();
    private final List<DuplicateJudge.Cause> causes = new ArrayList<>();

    @Test
    void hostThatRejoinsJustAfterTheNotifyingHostFailsSendsOneDuplicateAlarm() throws RuleException {
        g.start("A", "B", "C");
        pass(3_000);
        g.crash("C");
        g.feed("B", 1);
        pass(1_000);
        Host watcher = hosts.of("A");
        List<Edit> rule = new AlarmDesk(watcher.member.watcher).put(null, "freezer-* above -15 for 20s", null,
                watcher.member.now()).edits();
        watcher.peer.call(() -> watcher.member.logbook.append("anna", rule, outcome -> { }));
        g.crash("B");
        g.start("B");
        while (requests.isEmpty() && g.nowMs() < 60_000) {
            g.feed("B", 1);
            pass(100);
        }
        assertEquals(List.of("A"), senders());

        duplicates.fellDue(requests.get(0).send().notices().get(0), g.nowMs());
        requests.clear(); // This request never leaves the host.
        g.powerCut("A");
        g.start("C");
        pass(2_000);
        assertEquals(List.of("B", "C"), senders());
        assertEquals(requests.get(0).send().notices(), requests.get(1).send().notices());
        assertEquals(List.of(DuplicateJudge.Cause.JOIN), causes);

        requests.forEach(request -> request.sender().peer.call(() -> request.sender().member.finished(request.send(), SendResult.SENT)));
        pass(30_000);
        assertEquals(List.of("B", "C"), senders());
    }

    private List<String> senders() {
        return requests.stream().map(request -> request.sender().name).toList();
    }

    private void pass(long ms) {
        for (long end = g.nowMs() + ms; g.nowMs() < end; ) {
            g.run(TICK_MS);
            List<Host> running = Stream.of("A", "B", "C").map(hosts::of).filter(Objects::nonNull).toList();
            duplicates.observe(running, false, g.nowMs());
            running.forEach(host -> hosts.run(host, this::send));
        }
    }

    private void send(Host host, Delivery.Send send) {
        requests.add(new Request(host, send));
        if (!host.name.equals("A")) {
            causes.addAll(duplicates.arrives("ops", send.notices().get(0), host, true, g.nowMs()));
        }
    }
}
