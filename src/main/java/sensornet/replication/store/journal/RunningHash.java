package sensornet.replication.store.journal;

import sensornet.model.payload.Payload;
import sensornet.model.payload.Scan;

/**
 * The hash over all payloads of a journal, each followed by the separator. So it does not depend on how the readings were
 * divided into runs. It finds bit rot and false prefixes (attack F5), but does not stop an adversary. It is a polynomial
 * in the bytes, modulo 2^64, computed by Horner's rule. The base is small: the result for two or four bytes fits into the
 * place of these bytes, so all pairs of a word are computed at once. The base is also more than twice the largest
 * difference between two characters of a payload, so texts that differ only within eight characters never have the same
 * hash.
 */
public final class RunningHash {
    public static final long START = 0x9E3779B97F4A7C15L;
    static final long P = 251;
    private static final long P2 = P * P;
    private static final long P4 = P2 * P2;
    private static final long P8 = P4 * P4;

    private RunningHash() {
    }

    /** Adds payloads. The last one ends at {@code to}, where a separator follows or would follow. */
    static long add(long hash, byte[] payloads, int from, int to) {
        long h = hash;
        int i = from;
        for (; i <= to - Long.BYTES; i += Long.BYTES) {
            h = h * P8 + eight(Scan.word(payloads, i));
        }
        for (; i < to; i++) {
            h = h * P + (payloads[i] & 0xff);
        }
        return h * P + Payload.SEPARATOR;
    }

    /** The hash of eight bytes, of which the first is the lowest. No sum overflows into its neighbour. */
    private static long eight(long word) {
        long pairs = (word & 0x00ff_00ff_00ff_00ffL) * P + (word >>> 8 & 0x00ff_00ff_00ff_00ffL);
        long fours = (pairs & 0x0000_ffff_0000_ffffL) * P2 + (pairs >>> 16 & 0x0000_ffff_0000_ffffL);
        return (fours & 0xffff_ffffL) * P4 + (fours >>> 32);
    }

    /** The hash as other peers see it. It is never 0, which means "not compared" on the wire. */
    static long shown(long hash) {
        return hash == 0 ? 1 : hash;
    }
}
