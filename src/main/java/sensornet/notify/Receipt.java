package sensornet.notify;

/**
 * What has become of one message on one channel.
 *
 * @param host who sent it or tried last; empty if nobody has tried
 * @param problem why it is not sent, or empty
 */
public record Receipt(String channel, Status status, String host, String problem) {

    /** {@code FAILED} means that every running host with the channel has tried; it may still be sent later. */
    public enum Status {
        WAITING, SENT, FAILED
    }
}
