package sensornet.sim;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The sensors of one peer: unique readings at a drawn rate, remembered once the protocol took them. */
final class SimulatedSensor {
    private final Simulation sim;
    private final SimPeer peer;
    private final Rng rng;
    private final List<FurtherQuantities> further;
    private List<String> refused = List.of();
    private long counter;

    SimulatedSensor(Simulation sim, SimPeer peer) {
        this.sim = sim;
        this.peer = peer;
        this.rng = sim.rng.fork("feeder" + peer.origin());
        Rng apart = sim.rng.fork("further" + peer.origin());
        this.further = List.of(new FurtherQuantities(apart), new FurtherQuantities(apart));
    }

    void start() {
        sim.clock.after(rng.between(0, 200) * SimClock.MS, () -> peer.host().whenAwake(peer, this::run));
    }

    private void run() {
        if (!sim.feeding() || !peer.alive()) {
            return;
        }
        if (!peer.stopping() && sim.mayTakeMore() && !sim.silent()) {
            offer(1 + rng.below(sim.plan.feedBatch()));
        }
        sim.clock.after(rng.between(1, 2 * sim.plan.feedGap()), () -> peer.host().whenAwake(peer, this::run));
    }

    /** Offers readings now, those first that were not taken the last time. */
    void offer(int count) {
        offer(refused.isEmpty() ? fresh(count) : refused);
    }

    /** Offers one reading of the named sensor, for a scenario whose outcome depends on which sensor is read. */
    void offerFrom(String sensor) {
        counter++;
        offer(List.of(payload(sensor, sim.time.stamp(peer.host()), "")));
    }

    private void offer(List<String> readings) {
        byte[] payloads = String.join(";", readings).getBytes(StandardCharsets.UTF_8);
        boolean[] taken = new boolean[1];
        peer.call(() -> {
            taken[0] = peer.protocol().tryPut(payloads, readings.size());
            if (taken[0]) {
                sim.ledger.taken(peer.origin(), readings);
            }
        });
        refused = taken[0] ? List.of() : readings;
        if (taken[0]) {
            sim.trace.add(sim.clock.now(), 11, peer.host().index() * 31L + counter,
                    () -> peer + " takes " + readings.size() + ", now " + counter);
            sim.hooks.onTaken(peer);
        }
    }

    private List<String> fresh(int count) {
        List<String> readings = new ArrayList<>();
        String now = sim.time.stamp(peer.host());
        for (int i = 0; i < count; i++) {
            counter++;
            int sensor = rng.below(2);
            readings.add(payload((sim.sharesSensors ? "all" : peer.origin().id()) + "-s" + sensor, now,
                    sim.hooks.drawsAccidents() ? further.get(sensor).next(counter) : ""));
        }
        return readings;
    }

    private String payload(String sensor, String time, String furtherQuantities) {
        return "DATA|" + sensor + "|" + time + "|" + counter + "|" + Long.toUnsignedString(peer.origin().incarnation() & 0xffffff) + "|"
                + furtherQuantities;
    }
}
