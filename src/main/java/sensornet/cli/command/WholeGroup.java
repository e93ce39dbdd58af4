package sensornet.cli.command;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import sensornet.client.HttpText;
import sensornet.client.PeerClient;
import sensornet.client.PeerFinder.Found;
import sensornet.client.PeerStatus;

/**
 * Tells that a search for peers need not wait any longer: those that have answered are exactly the view of one of them, which misses
 * nobody. It serves one search, and asks one peer once.
 */
final class WholeGroup implements Predicate<List<Found>> {
    private final HttpText asker;
    private final int askMs;
    /** The sorted ids; null until a peer was asked, and empty if its answer is no reason to hurry. */
    private List<String> members;

    WholeGroup(HttpText asker, int askMs) {
        this.asker = asker;
        this.askMs = askMs;
    }

    @Override
    public boolean test(List<Found> found) {
        if (members == null) {
            members = found.stream().map(Found::http).filter(Objects::nonNull).findFirst().map(this::membersAt).orElse(null);
        }
        return !found.isEmpty() && found.stream().map(peer -> peer.member().id()).sorted().toList().equals(members);
    }

    private List<String> membersAt(String page) {
        try {
            PeerStatus status = new PeerClient(asker, page, askMs).status();
            return status.missing().isEmpty() && status.view().isQuorate() ? status.view().ids().stream().sorted().toList() : List.of();
        } catch (IOException e) {
            return List.of(); // the command asks this peer again, and tells what is wrong
        }
    }
}
