package sensornet.monitor.notify.delivery;

/**
 * The delivery status of one message on one channel. A test that was sent can have additional receipts for the channel's other hosts.
 *
 * @param host the host that sent the message, failed, or has yet to check its connection; empty if the message waits or has no host
 * @param problem why the message has not been sent, or empty
 */
public record Receipt(String channel, Status status, String host, SendProblem problem) {

    /** {@code FAILED} means that no running host could send the message so far or, for a test that was sent, that one host failed. */
    public enum Status {
        WAITING, SENT, FAILED
    }
}
