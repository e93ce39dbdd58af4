package sensornet.replication.logbook;

/** Thrown when an append is refused because the logbook or its write queue is full. The message is one line for the user. */
public final class LogbookFullException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public LogbookFullException(String message) {
        super(message);
    }
}
