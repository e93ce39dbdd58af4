package sensornet.bridge;

import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.ParseResult;
import sensornet.catalog.Catalog;
import sensornet.cli.PeerOptions;
import sensornet.cli.UsageException;
import sensornet.client.HttpText;
import sensornet.client.ReadingFeed;
import sensornet.client.ReadingProgress;

/** Reads the record of a group for a bridge. If a peer goes away, the next one continues. One thread. */
public final class GroupReader {
    private static final long AGAIN_MS = 500;
    private static final int ANSWER_MS = 5_000;
    private static final long SHORT_NANOS = 1_000_000_000;
    private static final int MOST_ANSWER = 1_000;

    private final ParseResult line;
    private final boolean follow;
    private final ProgressLine progressLine;
    private final HttpText asker;
    private final CatalogWatch catalog;

    /** Is told whether the readings that come are a backlog. */
    public interface Backlog {
        /** A peer is asked, at the start or after another has failed. */
        void behind();

        /**
         * Everything has come that was recorded when the peer was asked.
         *
         * @param caughtUp false if that took so long that a new backlog may have built up; then this is called again
         */
        void reachedEnd(boolean caughtUp) throws TargetFailure;
    }

    /** Something to do with one peer. */
    private interface Errand {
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
    public Supplier<Catalog> catalog() {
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

    /** As {@link #read}, with positions. A stream that follows does not mark the end of the record, so this first reads to there. */
    public void catchUpAndRead(ReadingProgress progress, ReadingFeed.Sink sink, Backlog backlog) throws UsageException, IOException {
        ReadingFeed feed = new ReadingFeed(asker, progress, 1, true, sink);
        tryPeers(peer -> {
            catalog.askAt(peer);
            backlog.behind();
            boolean caughtUp;
            do {
                long since = System.nanoTime();
                long before = progress.sequence();
                feed.read(peer, "");
                caughtUp = !follow || System.nanoTime() - since < SHORT_NANOS || progress.sequence() == before;
                backlog.reachedEnd(caughtUp);
            } while (!caughtUp);
            if (follow) {
                feed.read(peer, "&follow");
                throw new IOException("the stream from " + peer + " ended");
            }
        });
    }

    /** One peer after the other, until the errand succeeds. */
    private void tryPeers(Errand errand) throws UsageException, IOException {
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
