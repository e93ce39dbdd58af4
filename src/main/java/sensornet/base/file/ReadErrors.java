package sensornet.base.file;

import java.io.IOException;
import sensornet.base.Internal;

/** Distinguishes disk errors, such as a bad sector, from other causes of a failed read. */
@Internal
public final class ReadErrors {
    private ReadErrors() {
    }

    /** Returns whether this looks like a disk error (EIO). Java uses subclasses for closed channels, interrupts and path errors. */
    public static boolean isDamage(IOException e) {
        return e.getClass() == IOException.class;
    }
}
