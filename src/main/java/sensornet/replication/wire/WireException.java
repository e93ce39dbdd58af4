package sensornet.replication.wire;

/**
 * A line that is not a message; the exception's message says why in a few words. It has no stack trace, because rubbish
 * may come in floods, and the fault is always the sender's.
 */
public final class WireException extends Exception {
    private static final long serialVersionUID = 1;

    public WireException(String reason) {
        super(reason, null, false, false);
    }
}
