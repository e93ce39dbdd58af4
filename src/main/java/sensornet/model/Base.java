package sensornet.model;

import java.util.Map;

/**
 * What a journal has to know of the entries that it no longer holds, because all peers have agreed that they are too old. It is a
 * function of the entries {@code 1..seq}, so it is the same at every peer.
 *
 * <p>See "Retention" in docs/internals/protocol.md.
 *
 * @param seq the last entry that is not held; the journal begins with the next one
 * @param hash the running hash over {@code 1..seq}
 * @param view the item of the view list under which entry {@code seq} was ordered
 * @param lastOf for each origin its highest counter in {@code 1..seq}
 */
public record Base(long seq, long hash, ViewMark view, Map<Identity, Long> lastOf) {
}
