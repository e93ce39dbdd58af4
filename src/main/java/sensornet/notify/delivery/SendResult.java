package sensornet.notify.delivery;

import sensornet.internal.message.ServiceAnswer;

/**
 * How one try ended.
 *
 * @param problem one line without secrets, since it goes into the logbook; empty if it was sent
 * @param retryAfterMs how long the service asks everybody to wait
 * @param answer null unless the service said something that matters later
 */
public record SendResult(Verdict verdict, String problem, long retryAfterMs, ServiceAnswer answer) {
    public static final SendResult SENT = new SendResult(Verdict.SENT, "", 0);

    public SendResult(Verdict verdict, String problem, long retryAfterMs) {
        this(verdict, problem, retryAfterMs, null);
    }

    /** Sent, with that answer. */
    public SendResult(ServiceAnswer answer) {
        this(Verdict.SENT, "", 0, answer);
    }

    /** What to do next. */
    public enum Verdict {
        SENT,
        /** The network or the service has a passing fault: try again soon. */
        FAILED,
        /** The service said no. Somebody may repair it, so the message is repeated rarely, and later ones may pass it. */
        REFUSED,
        /** As {@code REFUSED}, but the service forbids repeating the request. */
        FORBIDDEN
    }

    public static SendResult failed(String problem) {
        return failed(problem, 0);
    }

    public static SendResult failed(String problem, long retryAfterMs) {
        return new SendResult(Verdict.FAILED, problem, retryAfterMs);
    }

    public static SendResult refused(String problem) {
        return new SendResult(Verdict.REFUSED, problem, 0);
    }

    public static SendResult forbidden(String problem) {
        return new SendResult(Verdict.FORBIDDEN, problem, 0);
    }

    /** Whether the server works, and only wants fewer requests. */
    boolean isTooMany() {
        return SendProblem.parse(problem).httpStatus() == 429;
    }

    public boolean isSent() {
        return verdict == Verdict.SENT;
    }
}
