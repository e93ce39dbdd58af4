package sensornet.monitor.alarm.rule;

/** Thrown when a rule or an alarm request is rejected. The message is one line that tells the user what to do. */
public final class RuleException extends Exception {
    private static final long serialVersionUID = 1;

    public RuleException(String message) {
        super(message);
    }
}
