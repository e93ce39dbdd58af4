package sensornet.model;

/**
 * What a peer's journal is worth when {@code --quorum} is counted (attack F4: a peer that lost its data must not count).
 * It is on disk beside the promise.
 */
public enum History {
    /**
     * With this data directory, the peer was never level in a quorate round. So it may lack readings that others were
     * shown.
     */
    NONE,
    /**
     * The peer was level in a quorate round, and knows of no quorate view yet. It counts towards the quorum, but unlike a FULL peer
     * it lets peers without history count too. Otherwise an interrupted first round could leave too few peers that count.
     */
    FOUNDING,
    /** The peer has installed a quorate view, or was level after the offer of one. It still has that journal. */
    FULL
}
