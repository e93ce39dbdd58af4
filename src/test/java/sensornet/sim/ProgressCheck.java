package sensornet.sim;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import sensornet.model.View;
import sensornet.replication.group.Settings;

/**
 * Checks G11. Without a quorum, the readings of every host must be ordered. With a quorum of N, those of at least N hosts must be, if
 * some host reaches N in both directions, itself included.
 */
final class ProgressCheck {
    private static final int READINGS = 3;
    private static final long POLL_MS = 200;

    private final Simulation sim;

    ProgressCheck(Simulation sim) {
        this.sim = sim;
    }

    /** Returns the time within which G11 promises a group. */
    long boundMs() {
        Settings s = sim.plan.settings();
        return 3 * s.heartbeatTimeoutMs() + 24 * s.electionTimeoutMs() + 4 * s.joinTimeoutMs()
                + 300 * sim.plan.diskBase() / SimClock.MS;
    }

    /** Waits until these hosts, and no others, share a view. */
    void awaitView(List<SimHost> hosts) {
        await("one view of " + hosts, () -> hosts.stream().allMatch(host -> isInViewOf(host, hosts)));
    }

    /** Also waits until that view has its quorum, and is on every disk. */
    void awaitGroup(List<SimHost> hosts) {
        await("one group of " + hosts, () -> hosts.stream().allMatch(host -> isInViewOf(host, hosts) && isRecording(host)));
    }

    private static boolean isInViewOf(SimHost host, List<SimHost> hosts) {
        View view = host.running() ? host.peer().protocol().activeView() : null;
        return view != null && view.members().size() == hosts.size()
                && hosts.stream().allMatch(member -> member.running() && view.contains(member.peer().identity()));
    }

    private static boolean isRecording(SimHost host) {
        return host.peer().group().ordering() && host.peer().group().isInstallStored();
    }

    private void await(String what, BooleanSupplier condition) {
        for (long waitedMs = 0; !condition.getAsBoolean(); waitedMs += POLL_MS) {
            if (waitedMs > boundMs()) {
                throw new Violation("G11-progress", "there is not " + what + " after " + waitedMs + " ms\n" + sim.states());
            }
            sim.runFor(POLL_MS);
        }
    }

    /**
     * A host that was alone may have dropped its earlier readings before anybody else saw them. Its next ones wait as long as somebody
     * might put those in (seed 80062412).
     */
    private long gapTime() {
        return sim.plan.settings().options().keepForMs() == 0 ? 0 : 2 * sim.plan.settings().heartbeatTimeoutMs();
    }

    void checkReadingsAreOrdered() {
        checkReadingsAreOrdered(List.of());
    }

    /** @param excused hosts whose own readings may wait */
    void checkReadingsAreOrdered(List<SimHost> excused) {
        Map<SimHost, List<Integer>> taken = new LinkedHashMap<>();
        for (SimHost host : sim.hosts) {
            int from = sim.ledger.size();
            if (host.running()) {
                host.peer().feeder().offer(READINGS);
            }
            List<Integer> readings = new ArrayList<>();
            for (int i = from; i < sim.ledger.size(); i++) {
                readings.add(i);
            }
            taken.put(host, readings);
        }
        sim.runFor(boundMs() / 2 + gapTime());
        int quorum = sim.plan.quorum();
        List<SimHost> waiting = sim.hosts.stream().filter(h -> !wereShown(taken.get(h))).toList();
        int served = sim.hosts.size() - waiting.size();
        if ((hub(quorum) != null && served < quorum) || (quorum == 1 && !excused.containsAll(waiting))) {
            throw new Violation("G11-progress", "readings of " + waiting + " are not ordered, although "
                    + hub(quorum) + " reaches " + quorum + " in both directions\n" + reached() + sim.states());
        }
    }

    /** By now a merge may be giving them other numbers, and nobody shows them (seed 80030372). */
    private boolean wereShown(List<Integer> readings) {
        return !readings.isEmpty() && readings.stream().allMatch(sim.invariants::wasShown);
    }

    /** Somebody that reaches enough: of peers with history, if any of them has one (attack F4). */
    private SimHost hub(int quorum) {
        for (SimHost host : sim.hosts) {
            List<SimHost> reached = sim.hosts.stream().filter(h -> h == host || bothWays(host, h)).toList();
            boolean started = reached.stream().anyMatch(SimHost::hasHistory);
            if (reached.stream().filter(h -> !started || h.hasHistory()).count() >= quorum) {
                return host;
            }
        }
        return null;
    }

    private boolean bothWays(SimHost a, SimHost b) {
        return carriesEverything(a, b) && carriesEverything(b, a);
    }

    private boolean carriesEverything(SimHost from, SimHost to) {
        return sim.net.reaches(from, to) && !sim.net.isNarrow(from, to);
    }

    private String reached() {
        StringBuilder text = new StringBuilder();
        for (SimHost a : sim.hosts) {
            text.append("  ").append(a).append(" dials ")
                    .append(sim.hosts.stream().filter(b -> a != b && carriesEverything(a, b)).toList()).append('\n');
        }
        return text.toString();
    }
}
