package sensornet.model;

import java.util.List;

/**
 * A leader's invitation: its identity, how far its journal is, and enough of its view list to find the common prefix.
 *
 * @param spans a sample of the view list, oldest first: all new items, fewer of the old ones
 * @param epoch the highest epoch the leader has seen
 * @param answers the JOIN that this answers; in GO, the epoch of the leader's offer that was decided on; 0 if it is an
 *     invitation. An invitation may be old when it arrives, so it only helps peers to find each other. A journal is cut
 *     only by the numbers of an answer
 * @param version the lowest wire version that the leader requires. Every peer that passes the handshake has it
 */
public record Offer(Member leader, ViewId view, boolean quorate, Standing standing, List<ViewSpan> spans, long epoch,
                    GroupOptions options, long answers, int version) {
    public Offer {
        spans = List.copyOf(spans);
    }
}
