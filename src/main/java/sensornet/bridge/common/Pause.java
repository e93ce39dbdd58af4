package sensornet.bridge.common;

import java.io.InterruptedIOException;

/** Waits between attempts. */
public final class Pause {
    private Pause() {
    }

    public static void ofMillis(long millis) throws InterruptedIOException {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
