package sensornet.sim;

import java.io.PrintStream;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import sensornet.model.Member;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.wire.Message;

/**
 * The simulation as the guided search drives it: one event at a time, with no fault or reading unless the caller asks for it. Any method
 * that lets time pass or acts throws a {@link Violation} if an invariant breaks.
 */
public final class SteppedGroup {
    private final Simulation sim;
    private final GroupShape shape;
    private String event;
    private boolean hasLostData;

    /** @param trace where to print each event, or null */
    public SteppedGroup(GroupMode mode, long seed, PrintStream trace) {
        SimulationMain.quiet();
        sim = new Simulation(seed, mode.plan(seed), Environment.REAL, new Trace(trace != null, trace));
        sim.hooks = new EventNames();
        sim.stopFeeding();
        shape = new GroupShape(sim);
    }

    /**
     * Runs the next event. Returns its name, unless it is routine: {@code Promise@3} if p3 has received a PROMISE, {@code sends-Join@2},
     * or {@code disk-Cut@1}.
     */
    public Optional<String> advance() {
        event = null;
        if (!sim.clock.step()) {
            // All hosts are down, so only time passes.
            sim.clock.runUntil(sim.clock.now() + SimClock.SECOND);
        }
        return Optional.ofNullable(event);
    }

    /** Returns the simulated time in microseconds. */
    public long now() {
        return sim.clock.now();
    }

    /** Returns a hash of how the journals relate to each other. */
    public long journals() {
        return shape.journals();
    }

    /** Returns a hash of what each peer is doing, and whom it can reach. */
    public long roles() {
        return shape.roles();
    }

    /** Returns what has happened, including the name of each {@link RecoveryKind} that was reached. */
    public Set<String> happened() {
        return sim.happened().keySet().stream().filter(what -> sim.happened().get(what) > 0).collect(Collectors.toSet());
    }

    /** @param numbers the hosts, where 1 means p1 */
    public void act(Action action, List<Integer> numbers) {
        sim.trace.add(now(), 60, action.ordinal(), () -> "STEP " + action + " " + numbers + "\n" + sim.states());
        List<SimHost> hosts = numbers.stream().map(number -> sim.hosts.get(number - 1)).toList();
        List<SimHost> others = sim.hosts.stream().filter(host -> !hosts.contains(host)).toList();
        switch (action) {
            case WAIT -> { }
            case FEED -> feed(hosts.get(0));
            case START -> revive(hosts.get(0));
            case HEAL -> connectOnly(sim.hosts, List.of());
            case ONLY -> connectOnly(hosts, others);
            case ONLY_AND_FEED -> {
                connectOnly(hosts, others);
                others.forEach(this::feed);
            }
            case SPLIT -> {
                sim.net.healAll();
                separate(hosts, others);
            }
            case CUT_LINK -> separate(hosts.subList(0, 1), hosts.subList(1, 2));
            case CUT_ONE_WAY -> sim.net.cut(hosts.get(0), hosts.get(1), true, true, true);
            case RESET_LINK -> sim.net.resetLinks(hosts.get(0), hosts.get(1));
            case ISOLATE -> separate(hosts, others);
            case KILL -> hosts.get(0).crash(Fault.CRASH);
            case RESTART -> {
                hosts.get(0).crash(Fault.CRASH);
                revive(hosts.get(0));
            }
            case POWER_FAILURE -> failPower(hosts.get(0));
            case LOSE_DISK -> loseDisk(hosts.get(0));
            case PAUSE -> hosts.get(0).pause();
            case HANG_DISK -> hosts.get(0).hangDisk(true);
            case FILL_DISK -> hosts.get(0).disk().fillUp(sim.faultRng.below(300));
            case STOP -> sim.faults.leave(hosts.get(0));
            case CHANGE_ADDRESS -> hosts.get(0).changeAddress(sim.faultRng.chance(0.5));
            case JUMP_CLOCK -> sim.time.jump();
            default -> throw new IllegalStateException(action.toString());
        }
    }

    private void feed(SimHost host) {
        if (host.running() && !host.paused() && !host.peer().stopping()) {
            host.peer().feeder().offer(1);
        }
    }

    private void revive(SimHost host) {
        host.disk().fillUp(Long.MAX_VALUE);
        if (host.diskHangs()) {
            host.hangDisk(false);
        }
        host.resume();
        host.start();
    }

    private void connectOnly(List<SimHost> connected, List<SimHost> alone) {
        sim.net.healAll();
        separate(alone, sim.hosts);
        connected.forEach(this::revive);
    }

    private void separate(List<SimHost> side, List<SimHost> otherSide) {
        for (SimHost one : side) {
            for (SimHost other : otherSide) {
                sim.net.cut(one, other, true, true, true);
                sim.net.cut(other, one, true, true, true);
            }
        }
    }

    private void failPower(SimHost host) {
        if (host.running()) {
            host.crash(Fault.CRASH_UNFORCED_LOST);
        }
    }

    private void loseDisk(SimHost host) {
        if (host.running() && sim.faults.mayLose(host)) {
            hasLostData = true;
            host.crash(Fault.CRASH_ALL_LOST);
        }
    }

    /** Ends all faults, and requires one group with identical files and no lost reading. */
    public void converge() {
        sim.faults.heal();
        sim.time.heal();
        new Convergence(sim).await(now() + sim.plan.healTime());
        if (!hasLostData) {
            requireShownRows();
        }
    }

    private void requireShownRows() {
        BitSet recorded = sim.hosts.get(0).journal().readings();
        for (List<Integer> taken : sim.ledger.byOrigin().values()) {
            for (int reading : taken) {
                if (sim.invariants.wasShown(reading) && !recorded.get(reading) && !sim.ledger.hasLeft(reading)) {
                    throw new Violation("G5-shown-survives", sim.ledger.reading(reading) + " was shown, and is gone without a lost disk");
                }
            }
        }
    }

    private final class EventNames implements Hooks {
        @Override
        public void onSend(SimPeer from, Member to, Message message) {
            // A message that answers another event does not rename that event.
            if (event == null) {
                name("sends-", message, from);
            }
        }

        @Override
        public void afterDelivery(Member from, SimPeer to, Message message) {
            name("", message, to);
        }

        @Override
        public void afterStoreOp(SimPeer peer, StoreOp op) {
            shape.noteTag(peer);
            name("disk-", op, peer);
        }

        private void name(String prefix, Object what, SimPeer at) {
            boolean isRoutine = what instanceof Message.Heartbeat || what instanceof Message.HeartbeatAck || what instanceof StoreOp.Age;
            if (!isRoutine) {
                event = prefix + what.getClass().getSimpleName() + "@" + (at.host().index() + 1);
            }
        }
    }
}
