package sensornet.query;

import java.io.IOException;

/** Tells whoever waits for a long read that it goes on. Called often, so it must be cheap. */
@FunctionalInterface
public interface Heartbeat {
    /** @throws IOException ends the read: nobody waits any more */
    void beat() throws IOException;
}
