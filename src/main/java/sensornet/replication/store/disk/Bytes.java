package sensornet.replication.store.disk;

import java.util.Arrays;
import sensornet.model.Identity;
import sensornet.model.payload.Digits;

/** A growable buffer of bytes, in which text is put together without an object per line. */
public final class Bytes {
    private static final byte[] HEX = {'0', '1', '2', '3', '4', '5', '6', '7', '8', '9', 'a', 'b', 'c', 'd', 'e', 'f'};
    public byte[] buf;
    public int size;

    /** A copy. */
    public static Bytes of(byte[] all) {
        return new Bytes(all.length).put(all, 0, all.length);
    }

    public Bytes(int capacity) {
        buf = new byte[capacity];
    }

    public void clear() {
        size = 0;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    /** Makes sure that {@link #buf} has so many bytes behind {@link #size}. */
    public void room(int more) {
        if (buf.length - size < more) {
            grow(more);
        }
    }

    /** Separate from {@link #room}, so that Java does not compile this rare case into every caller. */
    private void grow(int more) {
        byte[] larger = new byte[Math.max(buf.length * 2, size + more)];
        System.arraycopy(buf, 0, larger, 0, size);
        buf = larger;
    }

    public Bytes put(int b) {
        room(1);
        buf[size++] = (byte) b;
        return this;
    }

    public Bytes put(byte[] from, int start, int end) {
        room(end - start);
        System.arraycopy(from, start, buf, size, end - start);
        size += end - start;
        return this;
    }

    /** Characters below 128 only. */
    @SuppressWarnings("deprecation") public // it takes the low byte of each character, which is right for ASCII
    Bytes put(String ascii) {
        room(ascii.length());
        ascii.getBytes(0, ascii.length(), buf, size);
        size += ascii.length();
        return this;
    }

    /** As {@link Identity#toString}. */
    public Bytes put(Identity identity) {
        put(identity.id()).put('/').room(Digits.MAX_LENGTH);
        size = Digits.hex(buf, size, identity.incarnation());
        return this;
    }

    /** In decimal; {@code n >= 0}. */
    public Bytes number(long n) {
        room(Digits.MAX_LENGTH);
        size = Digits.decimal(buf, size, n);
        return this;
    }

    /** The number, and a blank. */
    public Bytes field(long n) {
        room(Digits.MAX_LENGTH + 1);
        size = Digits.decimal(buf, size, n);
        buf[size++] = ' ';
        return this;
    }

    /** Writes eight hex digits over the bytes at {@code at}. */
    public void hexAt(int at, int value) {
        for (int i = 0; i < 8; i++) {
            buf[at + i] = HEX[value >>> (28 - 4 * i) & 15];
        }
    }
}
