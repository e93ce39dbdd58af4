package sensornet.bridge.common;

import java.io.IOException;
import java.util.List;
import picocli.CommandLine.ParseResult;
import sensornet.cli.common.PeerOptions;
import sensornet.cli.common.UsageException;
import sensornet.client.HttpText;
import sensornet.client.ReadingFeed;
import sensornet.client.ReadingProgress;

/** Reads the record of a group for a bridge. If a peer goes away, the next one continues. One thread. */
public final class GroupReader {
    private static final long AGAIN_MS = 500;
    private static final int ANSWER_MS = 5_000;
    private static final int MOST_ANSWER = 1_000;

    private final ParseResult line;
    private final boolean follow;
    private final ProgressLine progressLine;
    private final HttpText asker;
    private final CatalogWatch catalog;

    /** Something to do with one peer. */
    public interface Errand {
        void run(String peer) throws IOException;
    }

    /**
     * @param line with the options of {@link PeerOptions}
     * @param follow whether to wait for peers, and for new readings at the end of the record
     */
    public GroupReader(ParseResult line, boolean follow, ProgressLine progressLine) throws UsageException, IOException {
        this.line = line;
        this.follow = follow;
        this.progressLine = progressLine;
        this.asker = PeerOptions.client(line);
        this.catalog = new CatalogWatch(asker);
    }

    /** The names and hidden sensors of the group. Ask it on the thread that reads. */
    public CatalogWatch catalog() {
        return catalog;
    }

    /**
     * Returns when a peer answers.
     *
     * @throws IOException one line: no peer answers; only if this does not follow
     */
    public void awaitPeer() throws UsageException, IOException {
        tryPeers(peer -> asker.get(peer, "/healthz", ANSWER_MS, MOST_ANSWER));
    }

    /**
     * Reads to the end of the record, or for ever.
     *
     * @param positions whether the sink needs the position of each reading
     * @throws TargetFailure from the sink
     * @throws IOException one line: no peer answers; only if this does not follow
     */
    public void read(ReadingProgress progress, boolean positions, ReadingFeed.Sink sink) throws UsageException, IOException {
        ReadingFeed feed = new ReadingFeed(asker, progress, 1, positions, sink);
        tryPeers(peer -> {
            feed.read(peer, follow ? "&follow" : "");
            if (follow) {
                throw new IOException("the stream from " + peer + " ended");
            }
        });
    }

    /** Returns a feed that passes each reading with its position. */
    public ReadingFeed feed(ReadingProgress progress, ReadingFeed.Sink sink) {
        return new ReadingFeed(asker, progress, 1, true, sink);
    }

    /** One peer after the other, until the errand succeeds. */
    public void tryPeers(Errand errand) throws UsageException, IOException {
        List<String> peers = List.of();
        for (int turn = 0; ; turn++) {
            try {
                peers = PeerOptions.findAgain(line, peers);
                errand.run(peers.get(turn % peers.size()));
                return;
            } catch (TargetFailure e) {
                throw e;
            } catch (IOException e) {
                if (!follow && turn >= 2 * peers.size()) {
                    throw e;
                }
                progressLine.failed(e.getMessage());
            }
            Pause.ofMillis(AGAIN_MS);
        }
    }
}
