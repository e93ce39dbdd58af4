package sensornet.cli.setup;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import sensornet.client.ChangeAccess;
import sensornet.client.HttpText;
import sensornet.client.PeerClient;
import sensornet.store.DataDirectory;
import sensornet.tls.Tls;

/** Connects setup and doctor to the peer that runs on this host. */
final class RunningPeer {
    static final int TIMEOUT_MS = 30_000;

    private RunningPeer() {
    }

    /**
     * Returns a client for the running peer that uses the directory, or empty if none is found. It needs no broadcast, which a firewall
     * might drop.
     *
     * @param keystore null unless the group uses keystores
     */
    static Optional<PeerClient> in(Path directory, Tls keystore) throws IOException {
        try {
            ChangeAccess access = ChangeAccess.read(directory);
            return !DataDirectory.isInUse(directory) ? Optional.empty()
                    : Optional.of(new PeerClient(new HttpText(keystore).withToken(access.page(), access.token()), access.page(),
                            TIMEOUT_MS));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (AccessDeniedException e) {
            throw ConfigFiles.failure("read", directory, e);
        }
    }
}
