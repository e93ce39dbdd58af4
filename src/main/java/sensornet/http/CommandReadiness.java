package sensornet.http;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import sensornet.client.PeerClient;
import sensornet.monitor.status.Snapshot;
import sensornet.replication.logbook.Roster;
import sensornet.replication.store.directory.DataDirectory;

/** Serves {@code /readyz?commands}, which says whether this peer can answer a command on behalf of its whole group. */
final class CommandReadiness {
    private CommandReadiness() {
    }

    static void answer(HttpExchange exchange, Snapshot state, Roster roster, Path directory, AlarmService alarms) throws IOException {
        Optional<String> obstacle = obstacle(state, roster, directory, alarms);
        Answers.text(exchange, obstacle.isEmpty() ? 200 : 503, obstacle.orElse(PeerClient.READY_FOR_COMMANDS) + "\n");
    }

    static Optional<String> obstacle(Snapshot state, Roster roster, Path directory, AlarmService alarms) {
        if (state.notReady() != null) {
            return Optional.of(state.notReady());
        }
        if (!roster.caughtUp()) {
            return Optional.of("it is fetching the logbook");
        }
        // After a restart, only the file still knows the other hosts.
        boolean knowsOthers = !state.missing().isEmpty() || directory.resolve(DataDirectory.KNOWN_HOSTS).toFile().length() > 0;
        if (roster.members().size() == 1 && knowsOthers) {
            return Optional.of("it cannot reach the other hosts");
        }
        return alarms.isResponsive() ? Optional.empty() : Optional.of("it is stalled");
    }
}
