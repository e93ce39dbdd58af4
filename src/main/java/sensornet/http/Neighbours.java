package sensornet.http;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import sensornet.base.json.JsonWriter;
import sensornet.client.HttpText;
import sensornet.client.HttpText.Said;
import sensornet.client.PeerFinder;
import sensornet.client.PeerFinder.Found;
import sensornet.model.Member;
import sensornet.model.View;
import sensornet.monitor.status.Snapshot;
import sensornet.monitor.status.StatusSource;

/**
 * Asks the other members of the view for their state, while somebody looks at this peer's page, and at most once in two
 * seconds. The addresses of their pages come by datagram, which anybody can forge. So one deadline holds for all requests,
 * and only one thread waits for them. A member that does not answer in time is listed without numbers. Any thread.
 */
final class Neighbours {
    private static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long FIND_MS = 150;
    /** Includes a TLS handshake with a busy host. In a group with a key, a tab moves only to a member that has answered. */
    private static final int ASK_MS = 800;
    private static final long ALL_MS = 1_000;
    private static final int MOST_BYTES = 64 * 1024;
    private static final int MOST = 64;

    private final StatusSource status;
    private final int broadcastPort;
    private final HttpText asker;
    private final ReentrantLock asking = new ReentrantLock();
    private volatile String json = "[]";
    private volatile long nextAt = System.nanoTime();

    Neighbours(StatusSource status, int broadcastPort, HttpText asker) {
        this.status = status;
        this.broadcastPort = broadcastPort;
        this.asker = asker;
    }

    /** A JSON array; the previous one while another thread is asking. */
    String json() {
        if (System.nanoTime() - nextAt >= 0 && asking.tryLock()) {
            try {
                json = ask();
                nextAt = System.nanoTime() + EVERY_NANOS;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                asking.unlock();
            }
        }
        return json;
    }

    private String ask() throws InterruptedException {
        List<Found> found = found(status.snapshot());
        List<Said> answers = asker.getAll(found.stream().map(Found::http).filter(h -> h != null).toList(),
                "/status?brief", ASK_MS, ALL_MS, MOST_BYTES);
        JsonWriter out = new JsonWriter().beginArray();
        int next = 0;
        for (Found peer : found) {
            out.beginObject().member("id", peer.member().id()).member("address", peer.member().address())
                    .member("http", peer.http());
            if (peer.http() != null) {
                describe(out, answers.get(next++));
            }
            out.endObject();
        }
        return out.endArray().toString();
    }

    private List<Found> found(Snapshot now) {
        View view = now.view();
        List<Member> others = view == null ? List.of()
                : view.members().stream().filter(m -> !m.equals(now.self())).limit(MOST).toList();
        if (others.isEmpty()) {
            return List.of();
        }
        try {
            return PeerFinder.find(now.group(), broadcastPort, FIND_MS, others::contains, f -> f.size() == others.size());
        } catch (IOException e) {
            return List.of(); // the page still shows what this peer knows
        }
    }

    private static void describe(JsonWriter out, Said said) {
        try {
            if (said.failure() != null) {
                throw said.failure();
            }
            NeighbourState.read(said.text()).write(out);
        } catch (IOException | RuntimeException e) {
            out.member("error", "no answer");
        }
    }
}
