package sensornet.cli.setup;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.PeerConfig;
import sensornet.client.PeerClient;
import sensornet.client.PeerFinder;
import sensornet.model.Member;
import sensornet.replication.store.directory.DataDirectory;

/** Finds the group's other hosts by broadcast. A clone's own peer cannot list them, because the group refuses it. */
final class AnsweringHosts {
    private static final long SEARCH_MS = 1_000;

    private AnsweringHosts() {
    }

    /** Returns the peers that answer, without the one that runs with these options. Returns none if there is no network. */
    static List<Member> besides(HostOptions options) {
        try {
            PeerConfig config = options.check();
            Predicate<Member> isOwn = ownPeer(config);
            // Search twice, because Wi-Fi loses broadcasts.
            List<Member> answers = Stream.concat(search(config), search(config)).distinct().toList();
            // Look at the own peer again, because systemd may have restarted it meanwhile.
            return answers.stream().filter(isOwn.or(ownPeer(config)).negate()).toList();
        } catch (IOException | IllegalArgumentException e) {
            return List.of(); // Setup reports invalid options later, unless this run corrects them.
        }
    }

    static String describe(List<Member> hosts) {
        return hosts.isEmpty() ? "Setup found no other host of the group on the network."
                : hosts.stream().map(Member::id).distinct().sorted().collect(Collectors.joining(", ", "Hosts on the network: ", "."));
    }

    private static Stream<Member> search(PeerConfig config) throws IOException {
        return PeerFinder.find(config.group(), config.network().broadcastPort(), SEARCH_MS, member -> true, found -> false).stream()
                .map(PeerFinder.Found::member);
    }

    /** If the own peer runs but does not tell its address, as with {@code --http-port off}, any peer with its id counts as the own one. */
    private static Predicate<Member> ownPeer(PeerConfig config) {
        if (!DataDirectory.isInUse(config.peerDir())) {
            return member -> false;
        }
        Optional<String> address = ownAddress(config);
        return member -> member.id().equals(config.peerId()) && address.map(member.address()::equals).orElse(true);
    }

    private static Optional<String> ownAddress(PeerConfig config) {
        try {
            Optional<PeerClient> peer = RunningPeer.in(config.peerDir(), config.isNamedByCertificate() ? config.tls() : null);
            return peer.isEmpty() ? Optional.empty() : Optional.of(peer.get().status().peer().address());
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
