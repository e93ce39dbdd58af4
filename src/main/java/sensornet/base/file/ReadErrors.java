package sensornet.base.file;

import java.io.IOException;
import sensornet.base.Internal;

/** Tells a disk that cannot read a place of an open file from the other reasons for which reading fails. */
@Internal
public final class ReadErrors {
    private ReadErrors() {
    }

    /** Java has a subclass for a closed channel, an interrupt and all that concerns a file's name, and none for the system's EIO. */
    public static boolean isDamage(IOException e) {
        return e.getClass() == IOException.class;
    }
}
