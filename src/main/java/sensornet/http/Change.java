package sensornet.http;

import java.io.IOException;

/** Handles a POST that carries a valid change token. Called on an HTTP thread, which it may block for a bounded time. */
@FunctionalInterface
public interface Change {
    /**
     * @return the response body, as JSON
     * @throws ChangeRefused if the change was rejected, or was applied but is not confirmed
     */
    String apply(ChangeRequest request) throws IOException;
}
