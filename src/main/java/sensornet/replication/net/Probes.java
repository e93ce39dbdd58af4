package sensornet.replication.net;

import java.util.HashSet;
import java.util.Set;
import sensornet.base.Threads;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.replication.group.PeerEvents;
import sensornet.replication.group.PeerEvents.ProbeResult;

/**
 * Finds out over a new connection whether one incarnation of a peer still answers. Each probe has a thread for the second
 * or so that it takes; a second probe of the same peer shares the result of the first. Any thread.
 */
final class Probes {
    static final int MAX_PROBES = 64;
    private static final int ANSWER_MS = 1_000;
    /** Time for other dials to the same address. */
    private static final int TURN_MS = 1_000;

    private final Dialer dialer;
    private final PeerEvents events;
    private final Set<Identity> asking = new HashSet<>();

    Probes(Dialer dialer, PeerEvents events) {
        this.dialer = dialer;
        this.events = events;
    }

    void probe(Member peer) {
        synchronized (asking) {
            if (asking.contains(peer.identity())) {
                return;
            }
            if (asking.size() >= MAX_PROBES) {
                dialer.counters().count("probe_limit"); // no result, as if it were lost: the caller has a deadline
                return;
            }
            try {
                Threads.start("probe-" + peer.id(), () -> run(peer));
            } catch (OutOfMemoryError e) {
                dialer.counters().count("probe_limit");
                return;
            }
            asking.add(peer.identity());
        }
    }

    private void run(Member peer) {
        ProbeResult result = ProbeResult.SILENT;
        try {
            result = ask(peer);
            if (result == ProbeResult.SILENT) {
                dialer.counters().count("probe_silent");
            }
        } finally {
            synchronized (asking) {
                asking.remove(peer.identity());
            }
        }
        events.onProbe(peer.identity(), result);
    }

    private ProbeResult ask(Member peer) {
        for (int refusals = 0; refusals < 2; refusals++) {
            if (refusals > 0 && !Threads.sleep(Redial.REFUSED_AGAIN_MS)) {
                return ProbeResult.SILENT;
            }
            DialResult result = dial(peer);
            if (result instanceof DialResult.Up up) {
                up.connection().close();
                return ProbeResult.ALIVE;
            } else if (result instanceof DialResult.OtherPeer) {
                return ProbeResult.KILLED;
            } else if (!(result instanceof DialResult.ConnectionRefused)) {
                return ProbeResult.SILENT;
            }
        }
        return ProbeResult.KILLED;
    }

    private DialResult dial(Member peer) {
        long deadline = System.nanoTime() + TURN_MS * 1_000_000L;
        while (true) {
            DialResult result = dialer.dial(peer.host(), peer.port(), peer.identity(), false, ANSWER_MS);
            if (!(result instanceof DialResult.NotNow later)
                    || System.nanoTime() + later.ms() * 1_000_000 - deadline > 0 || !Threads.sleep(later.ms())) {
                return result;
            }
        }
    }
}
