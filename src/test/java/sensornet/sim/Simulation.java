package sensornet.sim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sensornet.replication.store.MemoryDisk;

/** One run of one seed, or the stage for a named scenario. */
final class Simulation {
    final Plan plan;
    final SimClock clock = new SimClock();
    final Trace trace;
    final Rng rng;
    final Rng netRng;
    final Rng diskRng;
    final Rng faultRng;
    final Ledger ledger = new Ledger();
    final List<SimHost> hosts = new ArrayList<>();
    final SimNet net;
    final Bandwidth bandwidth;
    final Invariants invariants;
    final ProtocolUnderTest.Factory factory;
    final WireFormat wire;
    final Faults faults;
    final Carousel carousel;
    final WallClocks time;
    private final Readers readers;
    /** Null unless this seed is about such a network and nothing else. */
    private final PartialNetwork partial;
    final Logbooks logbooks;
    final boolean withLogbook;
    /** Of journal or kept file read at a time, if that is less than was asked for: long histories in small. */
    final int pieceBytes;
    /** Whether journals are sealed within the run. */
    final boolean longHistory;
    /** Whether all hosts read the same sensors. */
    boolean sharesSensors;
    /** Whether timers rest as long as the protocol allows. */
    final boolean restful;
    /** In some seeds nobody measures anything for so long, again and again: groups that meet then have equally long histories. Else 0. */
    private final long silence;
    /** Where hosts start that promised much in an earlier life, 0 for nowhere. */
    private final Rng earlierLife;
    Hooks hooks = new Hooks() { };
    private final int[] counts = new int[Fault.values().length];
    private final Map<String, Long> happened = new HashMap<>();
    private final List<String> stops = new ArrayList<>();
    private final boolean isWindows;
    private boolean feeding = true;

    Simulation(long seed, Plan plan, Environment environment, Trace trace) {
        // Every ninth seed, and none that a planted defect names: further steps on the disk give a seed another course.
        this.isWindows = seed % 9 == 8;
        this.plan = plan;
        this.trace = trace;
        Rng root = new Rng(seed);
        this.rng = root.fork("run");
        this.netRng = root.fork("net");
        this.diskRng = root.fork("disk");
        this.faultRng = root.fork("fault");
        this.factory = environment.protocol();
        this.wire = environment.wire();
        for (int i = 0; i < plan.peers(); i++) {
            hosts.add(new SimHost(this, i, "p" + (i + 1), environment.disks().apply(newDisk())));
        }
        this.time = new WallClocks(this, root.fork("clocks"));
        this.net = new SimNet(this, plan.peers());
        this.bandwidth = new Bandwidth(clock, plan.peers());
        this.invariants = new Invariants(this);
        this.faults = new Faults(this);
        this.carousel = new Carousel(this, root.fork("carousel"));
        this.readers = new Readers(this, root.fork("readers"));
        this.partial = PartialNetwork.draw(this, root.fork("partial"));
        this.withLogbook = environment.logbook();
        this.logbooks = new Logbooks(this, root.fork("logbook"));
        Rng pieces = root.fork("pieces");
        this.pieceBytes = pieces.chance(0.5) ? Integer.MAX_VALUE : (int) pieces.spread(50, 10_000);
        this.longHistory = root.fork("sealed").chance(0.25);
        this.restful = root.fork("rests").chance(0.25);
        Rng silences = root.fork("silence");
        this.silence = silences.chance(0.15) ? silences.spread(500, 30_000) * SimClock.MS : 0;
        Rng earlier = root.fork("earlier");
        this.earlierLife = plan.keepData() && earlier.chance(0.1) ? earlier : null;
    }

    MemoryDisk newDisk() {
        return new MemoryDisk().followWindows(isWindows);
    }

    /** The whole life of a seed: start, faults, heal, convergence. */
    void run() {
        Steering steering = new Steering(this);
        hooks = steering;
        Optional<Hardship> hardship = Hardship.of(plan);
        if (hardship.isEmpty()) {
            startHosts();
        }
        readers.begin();
        if (withLogbook) {
            logbooks.begin();
        }
        if (hardship.isPresent()) {
            hardship.get().live(this, rng.fork("hardship"));
        } else if (partial == null) {
            faults.begin();
            carousel.begin();
            clock.runUntil(plan.faultTime() + carousel.extraTime());
        } else {
            steering.off();
            partial.live();
        }
        steering.off();
        faults.heal();
        time.heal();
        // Who catches up in small pieces over a disk that is as slow as the timeouts needs a while, and others wait for it.
        new Convergence(this).await(clock.now() + plan.healTime() + 1_000 * plan.diskBase());
        readers.finish();
        if (withLogbook) {
            logbooks.finish();
        }
    }

    void startHosts() {
        for (SimHost host : hosts) {
            long delay = plan.startTogether() ? rng.between(0, 20 * SimClock.MS)
                    : rng.between(0, plan.faultTime() / 2);
            clock.after(delay, host::start);
        }
    }

    void runFor(long ms) {
        clock.runUntil(clock.now() + ms * SimClock.MS);
    }

    SimHost hostOf(String peerId) {
        return hosts.get(peerId.charAt(1) - '1'); // p1 to p7
    }

    /** Whether the faults are over: then no delay is out of the ordinary either. */
    boolean calm() {
        return faults.over();
    }

    /** Up to which epoch that host made promises before this run, in views that came to nothing; mostly 0. */
    long epochOfEarlierLife() {
        return earlierLife != null && earlierLife.chance(0.4) ? earlierLife.spread(2, 100_000) : 0;
    }

    boolean feeding() {
        return feeding;
    }

    /** Whether the sensors have nothing to say at the moment. */
    boolean silent() {
        return silence > 0 && !calm() && clock.now() / silence % 2 == 1;
    }

    void stopFeeding() {
        feeding = false;
    }

    boolean mayTakeMore() {
        return ledger.size() < plan.maxReadings() + (calm() ? 300 : 0);
    }

    void stopped(SimPeer peer, int code, String reason) {
        if (code != 0) {
            stops.add(peer + ": " + reason);
        }
        faults.stopped(peer);
    }

    List<String> stops() {
        return stops;
    }

    void count(Fault fault) {
        counts[fault.ordinal()]++;
    }

    /** Counts what the protocol did, to see what a sweep reaches. */
    void happened(String what, long times) {
        happened.merge(what, times, Long::sum);
    }

    void reached(RecoveryKind recovery) {
        happened(recovery.name(), 1);
    }

    Map<String, Long> happened() {
        return happened;
    }

    int[] counts() {
        return counts;
    }

    /** For people: where everybody stands. */
    String states() {
        StringBuilder s = new StringBuilder();
        for (SimHost host : hosts) {
            s.append("  ").append(host).append(host.paused() ? " paused" : "")
                    .append(" journal ").append(host.journal().last())
                    .append(" committed ").append(host.journal().committed())
                    .append(host.hasHistory() ? " history " : " ");
            SimPeer p = host.peer();
            s.append(p == null ? "down" : p + " view " + p.view() + " | " + p.protocol().describe()).append('\n');
        }
        return s.toString();
    }
}
