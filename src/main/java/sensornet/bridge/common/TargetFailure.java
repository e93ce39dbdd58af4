package sensornet.bridge.common;

import java.io.IOException;

/** The system that gets the readings failed, and not a peer. The message is one line for the user. */
public class TargetFailure extends IOException {
    private final boolean lasting;

    /** @param lasting whether another attempt with the same options would fail too, as far as one can tell */
    public TargetFailure(String message, boolean lasting, Throwable cause) {
        super(message, cause);
        this.lasting = lasting;
    }

    public boolean isLasting() {
        return lasting;
    }
}
