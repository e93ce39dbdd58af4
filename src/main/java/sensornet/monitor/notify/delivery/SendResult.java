package sensornet.monitor.notify.delivery;

import sensornet.monitor.notify.message.ServiceAnswer;

/**
 * The result of one request to a notification service.
 *
 * @param problem the error, or {@link SendProblem#NONE} on success
 * @param retryAfterMs how long the service asks all hosts to wait. A successful connection check may use it to request an early recheck
 * @param answer data from the response that is needed later, or null
 */
public record SendResult(Verdict verdict, SendProblem problem, long retryAfterMs, ServiceAnswer answer) {
    public static final SendResult SENT = new SendResult(Verdict.SENT, SendProblem.NONE, 0);

    public SendResult(Verdict verdict, SendProblem problem, long retryAfterMs) {
        this(verdict, problem, retryAfterMs, null);
    }

    public SendResult(ServiceAnswer answer) {
        this(Verdict.SENT, SendProblem.NONE, 0, answer);
    }

    /** The kind of outcome, which determines whether and how soon the request is retried. */
    public enum Verdict {
        SENT,
        /** The network or the service failed temporarily, so the request is retried soon. */
        FAILED,
        /** The service rejected the message. It is retried occasionally in case the cause is fixed, and does not block later ones. */
        REFUSED,
        /** As {@code REFUSED}, but the service forbids repeating the request. */
        FORBIDDEN
    }

    public static SendResult failed(String problem) {
        return failed(SendProblem.of(problem));
    }

    public static SendResult failed(SendProblem problem) {
        return failed(problem, 0);
    }

    public static SendResult failed(SendProblem problem, long retryAfterMs) {
        return new SendResult(Verdict.FAILED, problem, retryAfterMs);
    }

    public static SendResult refused(String problem) {
        return refused(SendProblem.of(problem));
    }

    public static SendResult refused(SendProblem problem) {
        return new SendResult(Verdict.REFUSED, problem, 0);
    }

    public static SendResult forbidden(SendProblem problem) {
        return new SendResult(Verdict.FORBIDDEN, problem, 0);
    }

    public boolean isSent() {
        return verdict == Verdict.SENT;
    }
}
