package sensornet.notify;

/**
 * The delivery status of one message on one channel.
 *
 * @param host the host that sent the message or made the last attempt; empty if no host has tried
 * @param problem why the message has not been sent, or empty
 */
public record Receipt(String channel, Status status, String host, String problem) {

    /** {@code FAILED} means that every running host with the channel has tried; the message may still be sent later. */
    public enum Status {
        WAITING, SENT, FAILED
    }
}
