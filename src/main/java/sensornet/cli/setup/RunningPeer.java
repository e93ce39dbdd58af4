package sensornet.cli.setup;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sensornet.client.ChangeAccess;
import sensornet.client.HttpText;
import sensornet.client.PeerClient;
import sensornet.replication.store.directory.DataDirectory;
import sensornet.replication.store.directory.LoadedOptions;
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

    /**
     * Returns the names of the variables and secret files that have changed since the peer loaded them.
     *
     * @param inFiles the variables in the option files
     * @param ofService all variables of the service, if they are known
     */
    static List<String> changes(LoadedOptions loaded, Map<String, String> inFiles, Optional<Map<String, String>> ofService) {
        List<String> changes = new ArrayList<>(loaded.changedVariables(inFiles));
        if (ofService.isPresent()) { // A value that the unit or a drop-in supplies is no change of the files.
            Map<String, String> effective = ofService.get();
            changes.removeIf(name -> effective.containsKey(name) && !effective.get(name).equals(inFiles.get(name)));
        } else {
            changes.retainAll(inFiles.keySet()); // A manually started peer may have additional variables from its shell.
        }
        changes.addAll(loaded.changedFiles());
        return changes;
    }

    /** Returns whether a peer is running, and has loaded the current option files and secrets. */
    static boolean usesSaved(HostOptions options) {
        if (!DataDirectory.isInUse(options.peerDir())) {
            return false;
        }
        SystemService service = new SystemService(options.peerId());
        Optional<LoadedOptions> loaded = LoadedOptions.in(options.peerDir());
        // In doubt, a service is restarted. A manually started peer is trusted, or setup could never apply its answers to that peer.
        return loaded.isEmpty() ? !service.reads(options.path())
                : changes(loaded.get(), options.variables(), service.variables(options.path())).isEmpty();
    }
}
