package sensornet.process.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Await;
import sensornet.process.Lan;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;
import sensornet.process.Streams;
import sensornet.process.WrittenRows;

/**
 * How long a group takes to be one again after a cut in which every packet was dropped. Connections that had data under
 * way then stand still for as long again as the cut was, which is TCP's way; the group must not wait for that.
 */
class HealIT {
    /** The aim is 5 seconds; a busy machine gets twice that. */
    private static final Duration SOON = Duration.ofSeconds(10);

    private static final int READINGS_A_SECOND = 200;
    /** Right behind the cut: the sockets are full before a sign of life is asked for. */
    private static final int BURST = 20_000;
    /** The cut lasts until a group that waited for TCP would miss {@link #SOON}. */
    private static final Duration TOO_LATE = SOON.plusSeconds(2);

    @RegisterExtension
    final Peers peers = new Peers();

    private final List<PeerProcess> all = new ArrayList<>();
    private Lan lan;

    @AfterEach
    void removeTheNetwork() {
        if (lan != null) {
            lan.close();
        }
    }

    @Test
    void afterALongCutUnderLoadTheGroupIsOneAgainSoonAndStaysSo() throws IOException {
        cutAndHeal("--heartbeat-interval", "500ms", "--heartbeat-timeout", "3s", "--election-timeout", "1s");
    }

    @Test
    void withTheDefaultTimesToo() throws IOException {
        cutAndHeal();
    }

    private void cutAndHeal(String... options) throws IOException {
        lan = new Lan(2);
        for (int i = 1; i <= 2; i++) {
            all.add(peers.startAt(peers.dir().resolve("data"), "p" + i, lan.host(i), Stream.concat(
                    Stream.of("--bind", Lan.INTERFACE, "--key-file=none", "--sensor", "stdin"), Stream.of(options)).toList()));
        }
        Peers.awaitOneGroup(all);
        Streams streams = new Streams(all, READINGS_A_SECOND);
        Streams.awaitMoreRows(all, 3 * READINGS_A_SECOND);
        lan.moveToIsland(1);
        for (PeerProcess peer : all) {
            peer.feed(Readings.lines("burst-" + peer.id(), 1, BURST));
        }
        all.forEach(p -> Peers.awaitOneGroup(List.of(p)));
        Await.until("no connection would send again in time", Duration.ofMinutes(2), () -> Stream.of(1, 2)
                .flatMap(host -> lan.retransmissions(host).stream()).allMatch(wait -> wait.compareTo(TOO_LATE) > 0));
        List<Integer> before = all.stream().map(p -> p.views().size()).toList();
        long healed = System.nanoTime();
        lan.heal(1);
        Await.until("a view after the heal", SOON, () -> all.stream().anyMatch(p -> p.views().size() > before.get(all.indexOf(p))));
        Peers.awaitOneGroup(all, SOON);
        System.out.println("one view " + (System.nanoTime() - healed) / 1_000_000 + " ms after the heal");
        int views = all.get(0).views().size();
        Streams.awaitMoreRows(all, 15 * 2 * READINGS_A_SECOND);
        assertEquals(views, all.get(0).views().size(), "views after the heal");
        int fed = streams.stop(all) + 2 * BURST;
        WrittenRows csv = Peers.awaitSame(fed + " rows", all, c -> c.rowCount() >= fed);
        assertEquals(fed, csv.rowCount());
        streams.assertAllIn(csv, all);
    }
}
