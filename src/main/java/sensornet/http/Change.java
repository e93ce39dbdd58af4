package sensornet.http;

import java.io.IOException;

/** Answers a POST that has shown the change token. Called on an HTTP thread, which it may block for a bounded time. */
@FunctionalInterface
public interface Change {
    /**
     * @return the answer, as JSON
     * @throws ChangeRefused nothing has changed, or the change is not confirmed
     */
    String apply(ChangeRequest request) throws IOException;
}
