package sensornet.bench;

import java.util.concurrent.CompletableFuture;
import sensornet.embed.EmbeddedPeer;

/** Prints the seconds that {@link EmbeddedPeer#consume} takes for the whole history, without the peer's startup. Takes a peer's options. */
final class ConsumingProgram {
    static final String RESULT = "seconds to consume: ";

    private final CompletableFuture<Void> finished = new CompletableFuture<>();
    private long received;

    private ConsumingProgram() {
    }

    public static void main(String[] args) throws Exception {
        try (EmbeddedPeer peer = EmbeddedPeer.start(args)) {
            long last = peer.lastSequence().join();
            long start = System.nanoTime();
            new ConsumingProgram().consume(peer, last);
            System.out.println(RESULT + (System.nanoTime() - start) / 1e9);
        }
    }

    private void consume(EmbeddedPeer peer, long last) {
        peer.consume(null, (readings, checkpoint) -> {
            received += readings.size();
            if (readings.get(readings.size() - 1).sequence() >= last) {
                finished.complete(null);
            }
        });
        finished.join();
        if (received != last) {
            throw new IllegalStateException("expected " + last + " readings, but got " + received);
        }
    }
}
