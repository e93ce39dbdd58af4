package sensornet.process.stored;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** The data directory and the broadcast port of one group. Hosts of different sites never find each other. */
record Site(Peers peers, Path data, int broadcastPort) {
    /** Returns the site in which {@link Peers} starts its hosts. */
    static Site of(Peers peers) {
        return new Site(peers, peers.dir().resolve("data"), peers.broadcastPort());
    }

    /** Returns an additional site, for a test that runs several groups at once. */
    static Site separate(Peers peers, String name) throws IOException {
        return new Site(peers, peers.dir().resolve(name), Peers.freeUdpPort());
    }

    /** Starts a host. Several threads may call this at once. */
    PeerProcess start(String id, PeerProcess.Launch launch, List<String> options) {
        synchronized (peers) {
            return peers.startAt(data, id, launch, options);
        }
    }
}
