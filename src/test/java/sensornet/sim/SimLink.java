package sensornet.sim;

import java.util.ArrayDeque;
import java.util.Deque;
import sensornet.model.Member;

/**
 * The connection that one process keeps to another incarnation, dialled again and again until that is known to be gone.
 * First in, first out; a break loses a suffix of what was under way. What an old connection still carries arrives
 * before anything of the next one.
 *
 * <p>Data that was under way when the network was cut stand still beyond its heal: TCP sends them again after 200 ms, and
 * then after twice as long each time. Meanwhile the sender dials beside the connection, as {@code LinkWatch} does, and a
 * new one that is answered replaces it.
 */
final class SimLink {
    private static final long NEVER = -1;
    private static final long FIRST_RETRY = 200 * SimClock.MS;
    private static final long LAST_RETRY = 120 * SimClock.SECOND;
    private static final long STUCK = 3 * SimClock.SECOND;
    /** A larger packet never passes a narrow path, and holds up all that follows it on its connection. */
    private static final int MTU = 1_400;
    /** As {@code Backlog.FIRST_MESSAGES}: until the other end has answered once. */
    private static final int FIRST_MESSAGES = 64;

    enum State { DIALLING, UP, BREAKING, GONE }

    /** Lines that are sent at the same instant. They share their first packet. */
    private static final class Write {
        long at;
        long bytes;
    }

    private record Packet(byte[] line, Write write, long arrival) {
    }

    private final SimNet net;
    private final Simulation sim;
    private final SimPeer from;
    /** In whose name it speaks, whatever becomes of that peer. */
    private final Member sender;
    private final Member to;
    private final SimHost toHost;
    private final Deque<byte[]> waiting = new ArrayDeque<>();
    private final Deque<Packet> underWay = new ArrayDeque<>();
    private State state = State.DIALLING;
    private long lastArrival;
    private Write write = new Write();
    private boolean wasUp;
    private boolean missed;
    private boolean stalled;
    private long stalledAt;
    private boolean orphan;
    private int refusals;
    private long pumpAt = NEVER;
    private long dials;

    SimLink(SimNet net, Simulation sim, SimPeer from, Member to, SimHost toHost) {
        this.net = net;
        this.sim = sim;
        this.from = from;
        this.sender = from.self();
        this.to = to;
        this.toHost = toHost;
        dialAfter(sim.plan.dialDelay(sim.netRng, sim.calm()));
    }

    SimPeer from() {
        return from;
    }

    Member sender() {
        return sender;
    }

    Member to() {
        return to;
    }

    SimHost toHost() {
        return toHost;
    }

    State state() {
        return state;
    }

    /** False if the bounded queue was full: then all that was in it is lost, and the connection with it. */
    boolean send(byte[] line) {
        // Only while there is no connection do messages wait; on a stalled one they are under way already.
        int queued = state != State.UP ? waiting.size() : stalled ? underWay.size() : 0;
        boolean full = queued >= (wasUp ? sim.plan.linkQueue() : Math.min(FIRST_MESSAGES, sim.plan.linkQueue()));
        if (full) {
            missed = true;
            waiting.clear();
            if (state == State.UP) {
                breakOff(0);
            }
        }
        if (state == State.UP) {
            put(line);
        } else {
            waiting.add(line);
        }
        return !full;
    }

    private void put(byte[] line) {
        long sent = sim.bandwidth.through(from.host(), toHost, line.length);
        lastArrival = Math.max(lastArrival, sent + sim.plan.messageDelay(sim.netRng, sim.calm()));
        if (write.at != sim.clock.now()) {
            write = new Write();
            write.at = sim.clock.now();
        }
        write.bytes += line.length;
        underWay.add(new Packet(line, write, lastArrival));
        schedulePump();
    }

    private void schedulePump() {
        if (pumpAt == NEVER && !underWay.isEmpty() && !stalled) {
            pumpAt = Math.max(underWay.peek().arrival, sim.clock.now());
            sim.clock.at(pumpAt, this::pump);
        }
    }

    private void pump() {
        pumpAt = NEVER;
        while (!underWay.isEmpty() && underWay.peek().arrival <= sim.clock.now()) {
            if (state == State.GONE) {
                underWay.clear();
                return;
            }
            if (!net.carries(from.host(), toHost) || underWay.peek().write.bytes > MTU && net.isNarrow(from.host(), toHost)) {
                stall();
                return;
            }
            byte[] line = underWay.poll().line;
            net.arrive(sender, to, toHost, line);
        }
        if (state == State.BREAKING && underWay.isEmpty() && !orphan) {
            redial();
        }
        schedulePump();
    }

    /** The network or the other side changed: stalled data flow again, or the connection turns out to be dead. */
    void refresh() {
        if (state == State.GONE || orphan || !from.alive()) {
            return;
        }
        boolean there = toHost.running() && toHost.peer().identity().equals(to.identity());
        if (state == State.UP && !there && toHost.powered() && net.carries(from.host(), toHost)
                && net.carries(toHost, from.host())) {
            breakOff(0);
        } else if (stalled && net.carries(from.host(), toHost)) {
            long since = stalledAt;
            sim.clock.at(nextRetry(), () -> {
                if (stalled && stalledAt == since && net.carries(from.host(), toHost)) {
                    goOn();
                }
            });
        }
    }

    private void stall() {
        if (!stalled) {
            stalled = true;
            stalledAt = sim.clock.now();
            watch(stalledAt, STUCK + sim.netRng.between(0, 500) * SimClock.MS);
        }
    }

    private long nextRetry() {
        long at = stalledAt;
        for (long wait = FIRST_RETRY; at <= sim.clock.now(); wait = Math.min(LAST_RETRY, 2 * wait)) {
            at += wait;
        }
        return at;
    }

    /** Dials beside the connection for as long as it stands still. */
    private void watch(long since, long delay) {
        sim.clock.after(delay, () -> from.host().whenAwake(from, () -> {
            if (!stalled || stalledAt != since || orphan || state == State.GONE) {
                return;
            }
            if (net.dial(from.host(), to, toHost) == SimNet.Dial.SILENT) {
                watch(since, sim.netRng.between(1_500, 2_000) * SimClock.MS);
            } else {
                breakOff(0);
            }
        }));
    }

    private void goOn() {
        stalled = false;
        if (state == State.UP && sim.hooks.drawsAccidents() && sim.netRng.chance(0.3)) {
            reset();
            return;
        }
        Deque<Packet> again = new ArrayDeque<>(underWay);
        underWay.clear();
        lastArrival = sim.clock.now();
        for (Packet p : again) {
            lastArrival = Math.max(lastArrival, sim.clock.now() + sim.plan.messageDelay(sim.netRng, sim.calm()));
            underWay.add(new Packet(p.line, p.write, lastArrival));
        }
        schedulePump();
    }

    /** The connection is reset: a drawn suffix of what is under way is lost. */
    void reset() {
        if (state == State.UP) {
            sim.trace.add(sim.clock.now(), 20, from.host().index() * 31L + toHost.index(),
                    () -> "link " + from + " -> " + to.identity() + " resets");
            breakOff(sim.netRng.below(underWay.size() + 1));
        }
    }

    /** Of what is under way only so many messages still arrive. */
    void breakOff(int survivors) {
        int lost = 0;
        while (underWay.size() > survivors) {
            underWay.pollLast();
            lost++;
        }
        if (sim.hooks.drawsAccidents() && sim.netRng.chance(0.3)) {
            lost += waiting.size();
            waiting.clear();
        }
        if (lost > 0) {
            sim.count(Fault.MESSAGES_LOST);
        }
        if (stalled) {
            underWay.clear();
            stalled = false;
        }
        state = State.BREAKING;
        refusals = 1; // as Redial: the end of the connection is the first sign
        if (underWay.isEmpty()) {
            redial();
        } else {
            schedulePump();
        }
    }

    private void redial() {
        state = State.DIALLING;
        dialAfter(sim.netRng.between(1, 10) * SimClock.MS);
    }

    private void dialAfter(long delay) {
        long dial = ++dials;
        sim.clock.after(delay, () -> from.host().whenAwake(from, () -> {
            if (state == State.DIALLING && dial == dials && !orphan) {
                dialled();
            }
        }));
    }

    private void dialled() {
        switch (net.dial(from.host(), to, toHost)) {
            case ANSWERED -> {
                state = State.UP;
                refusals = 0;
                boolean restored = wasUp || missed;
                wasUp = true;
                missed = false;
                if (restored) {
                    from.call(() -> from.protocol().onLinkRestored(to.identity()));
                }
                while (!waiting.isEmpty() && state == State.UP) {
                    put(waiting.poll());
                }
            }
            case OTHER_INCARNATION -> gone();
            case REFUSED -> {
                if (++refusals >= 2) {
                    gone();
                } else {
                    dialAfter(sim.netRng.between(30, 60) * SimClock.MS);
                }
            }
            case SILENT -> {
                refusals = 0;
                dialAfter(sim.netRng.between(300, 1200) * SimClock.MS);
            }
            default -> throw new IllegalStateException();
        }
    }

    private void gone() {
        state = State.GONE;
        waiting.clear();
        net.forget(this);
        sim.trace.add(sim.clock.now(), 21, from.host().index() * 31L + toHost.index(),
                () -> from + " finds " + to.identity() + " killed");
        from.call(() -> from.protocol().onKilled(to.identity()));
    }

    /** Its sender died: what the kernel had taken may still arrive. */
    void orphaned() {
        orphan = true;
        waiting.clear();
        int survivors = sim.hooks.drawsAccidents() ? sim.netRng.below(underWay.size() + 1) : underWay.size();
        while (underWay.size() > survivors) {
            underWay.pollLast();
        }
    }

    /** For tests of this layer. */
    int underWay() {
        return underWay.size();
    }
}
