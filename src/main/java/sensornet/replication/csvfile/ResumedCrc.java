package sensornet.replication.csvfile;

import java.util.zip.CRC32C;

/** Resumes a CRC from a saved value. Java's {@link CRC32C} has no setter, so it is fed four bytes that produce that value. */
public final class ResumedCrc {
    /** The CRC-32C polynomial in reversed form, with its lowest power in the highest bit. */
    private static final int POLYNOMIAL = 0x82f63b78;

    private ResumedCrc() {
    }

    /** Puts {@code crc} into the state that it would have after processing data whose checksum is {@code value}. */
    public static void set(CRC32C crc, long value) {
        int register = ~(int) value;
        for (int bit = 0; bit < Integer.SIZE; bit++) { // Run the CRC backwards over four bytes.
            register = register < 0 ? (register ^ POLYNOMIAL) << 1 | 1 : register << 1;
        }
        crc.reset();
        for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) {
            crc.update(~register >>> shift);
        }
    }
}
