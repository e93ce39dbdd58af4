package sensornet.process.sensors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Await;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** Three peers with {@code shared=true}. The models in {@code sensor.shared} have the rates and the times. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
class SharedSensorIT {
    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void sharedSensorLosesNoReadingWhenOneReceiverIsKilledAndAnotherStops() throws IOException {
        List<PeerProcess> all = start(id -> List.of("--sensor", "stdin"));
        for (PeerProcess peer : all) {
            peer.feed(List.of(message(0, peer)));
        }
        all.forEach(peer -> awaitStatus(peer, "\"id\":\"Probe-7\",\"kind\":\"heard\",\"hosts\":[\"a\",\"b\",\"c\"]"));
        PeerProcess leader = Peers.awaitOneGroup(all);
        List<PeerProcess> rest = Peers.without(all, leader);
        Set<Integer> heard = new TreeSet<>();
        send(1, 100, all, all, heard);
        awaitRecorded(heard, rest.get(0));
        assertTrue(rest.get(0).csv().rowCount() < heard.size() * 3 / 2, "without sharing, each message has two rows on average");

        send(100, 200, all, rest, heard);
        leader.kill9();
        awaitRecorded(heard, rest.get(0));

        PeerProcess last = Peers.awaitOneGroup(rest);
        PeerProcess holder = Peers.without(rest, last).get(0);
        holder.feed(List.of(message(200, holder), "own,,1,,"));
        Await.until("the line after the held one is recorded", () -> last.csv().rowCount("own") == 1);
        holder.terminate();
        awaitRecorded(Set.of(200), last);
        awaitStatus(last, "shared sensor Probe-7: only one host is left, " + last.id());
    }

    @Test
    void anotherHostTakesOverPollingWhenThePollerLosesTheDeviceOrIsKilled() throws IOException {
        Path script = Files.writeString(peers.dir().resolve("poll.sh"), "test ! -e \"$0.$1\" && echo \",,$((0x$1)),,\"\n");
        List<PeerProcess> all = start(id -> List.of("--sensor", "tank=exec:sh " + script + " " + id, "--sensor-interval", "500ms"));
        all.forEach(peer -> awaitStatus(peer, "\"id\":\"tank\",\"kind\":\"polled\",\"hosts\":[\"a\",\"b\",\"c\"]"));
        all.forEach(peer -> assertThat(PeerHttp.get(peer, "/status")).contains("\"silent_sensors\":[]"));
        PeerProcess first = awaitOnePoller(all, all.get(0));

        Files.createFile(Path.of(script + "." + first.id()));
        PeerProcess second = awaitOnePoller(Peers.without(all, first), first);
        assertThat(PeerHttp.get(first, "/status")).doesNotContain("only one host");

        second.kill9();
        PeerProcess third = awaitOnePoller(Peers.without(Peers.without(all, first), second), first);
        awaitStatus(first, "shared sensor tank: only one host is left, " + third.id());
    }

    private List<PeerProcess> start(Function<String, List<String>> source) {
        List<PeerProcess> all = Stream.of("a", "b", "c").map(id -> peers.startQuick(id, Stream.concat(source.apply(id).stream(),
                Stream.of("--sensor-option", "shared=true", "--sensor-option", "own:shared=false")).toList())).toList();
        Peers.awaitOneGroup(all);
        return all;
    }

    private static String message(int number, PeerProcess receiver) {
        return "{\"model\":\"Probe\",\"id\":7,\"temperature_C\":" + number + ",\"rssi\":-" + Integer.parseInt(receiver.id(), 16) + "}";
    }

    /** Each receiver misses 30 %. Adds to {@code heard} what one of {@code counted} got. */
    private static void send(int from, int to, List<PeerProcess> receivers, List<PeerProcess> counted, Set<Integer> heard)
            throws IOException {
        Random random = new Random(from);
        for (int number = from; number < to; number++) {
            for (PeerProcess receiver : receivers) {
                if (random.nextDouble() >= 0.3) {
                    receiver.feed(List.of(message(number, receiver)));
                    heard.addAll(counted.contains(receiver) ? Set.of(number) : Set.of());
                }
            }
        }
    }

    private static void awaitRecorded(Set<Integer> numbers, PeerProcess peer) {
        Await.until("all that was heard is recorded", () -> temperatures(peer, "Probe-7").containsAll(numbers));
    }

    /** The one of the candidates that makes four rows in a row. Each writes its id as a hexadecimal number. */
    private static PeerProcess awaitOnePoller(List<PeerProcess> candidates, PeerProcess witness) {
        List<PeerProcess> found = new ArrayList<>();
        int before = witness.csv().rowCount();
        Await.until("one host makes the rows", () -> {
            List<Integer> rows = temperatures(witness, "tank");
            return rows.size() >= before + 4 && found.addAll(candidates.stream().filter(peer -> Set.of(Integer.parseInt(peer.id(), 16))
                    .containsAll(rows.subList(rows.size() - 4, rows.size()))).toList());
        });
        assertEquals(1, found.size());
        return found.get(0);
    }

    private static List<Integer> temperatures(PeerProcess peer, String sensor) {
        return peer.csv().withoutTornTail().rows().stream().filter(row -> row.sensor().equals(sensor))
                .map(row -> Integer.valueOf(row.values().split(",")[0])).toList();
    }

    private static void awaitStatus(PeerProcess peer, String text) {
        Await.until("/status of " + peer.id() + " has " + text, () -> PeerHttp.get(peer, "/status").contains(text));
    }
}
