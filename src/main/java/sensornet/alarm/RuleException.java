package sensornet.alarm;

/** A rule, or a request about alarms, is refused. The message is one line that says what to do. */
public final class RuleException extends Exception {
    private static final long serialVersionUID = 1;

    public RuleException(String message) {
        super(message);
    }
}
