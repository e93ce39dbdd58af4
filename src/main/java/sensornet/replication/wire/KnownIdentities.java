package sensornet.replication.wire;

import java.util.Arrays;
import sensornet.model.Identity;

/**
 * The identities that one connection has named, by their text. It is a hash table of its own, because a map would need a key object for
 * each lookup. Not thread-safe.
 */
final class KnownIdentities {
    /** A sender can name any number of identities, so the table starts again when it has so many. */
    static final int MAX_SIZE = 64;
    /** Half of the slots stay empty, so every search ends soon. */
    private static final int SLOTS = 2 * MAX_SIZE;

    private record Known(byte[] text, Identity identity) {
    }

    private final Known[] slots = new Known[SLOTS];
    private int size;

    /** Returns the identity whose text is {@code buf[from..to)}, or null if it is not known. */
    Identity get(byte[] buf, int from, int to) {
        Known known = slots[slotOf(buf, from, to)];
        return known == null ? null : known.identity();
    }

    /** Remembers an identity that is not known yet, with a copy of its text. */
    void put(byte[] buf, int from, int to, Identity identity) {
        if (size == MAX_SIZE) {
            Arrays.fill(slots, null);
            size = 0;
        }
        slots[slotOf(buf, from, to)] = new Known(Arrays.copyOfRange(buf, from, to), identity);
        size++;
    }

    /** Returns the slot that has this text, or else the empty slot for it. The last two digits of an incarnation are random. */
    private int slotOf(byte[] buf, int from, int to) {
        int slot = to - from < 2 ? 0 : Math.floorMod(17 * buf[to - 1] + buf[to - 2], SLOTS);
        while (slots[slot] != null && !Arrays.equals(slots[slot].text(), 0, slots[slot].text().length, buf, from, to)) {
            slot = (slot + 1) % SLOTS;
        }
        return slot;
    }
}
