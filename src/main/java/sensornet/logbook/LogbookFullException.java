package sensornet.logbook;

/** An append was refused: too many values are in force, or too much waits for the disk. The message is one line for the user. */
public final class LogbookFullException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public LogbookFullException(String message) {
        super(message);
    }
}
