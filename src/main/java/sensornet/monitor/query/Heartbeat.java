package sensornet.monitor.query;

import java.io.IOException;

/** Signals to a waiting client that a long read is still in progress. Called often, so it must be cheap. */
@FunctionalInterface
public interface Heartbeat {
    /** @throws IOException to abort the read, because the client is no longer waiting */
    void beat() throws IOException;
}
