package sensornet.monitor.notify.channel;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLException;
import sensornet.base.text.MessageText;
import sensornet.monitor.notify.delivery.SendProblem;
import sensornet.monitor.notify.delivery.SendProblem.Reason;

/** Describes send failures. The texts go into the logbook, so they omit library exception messages, which may quote secret URLs. */
final class Problems {
    private static final int MAX_QUOTE = 200;

    private Problems() {
    }

    /** An exception whose message is written by Sensornet, and is safe to show. */
    static final class SafeException extends IOException {
        private static final long serialVersionUID = 1L;
        private final Reason reason;

        SafeException(String problem) {
            this(Reason.OTHER, problem);
        }

        SafeException(Reason reason, String problem) {
            super(problem);
            this.reason = reason;
        }
    }

    static SendProblem of(Throwable failure) {
        SendProblem problem = SendProblem.BROKEN;
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < 10; depth++, cause = cause.getCause()) {
            if (cause instanceof SafeException safe) {
                return SendProblem.of(safe.reason, safe.getMessage());
            } else if (cause instanceof UnknownHostException) {
                return SendProblem.UNKNOWN_HOST;
            } else if (cause instanceof ConnectException || cause instanceof NoRouteToHostException) {
                return SendProblem.UNREACHABLE;
            } else if (cause instanceof SocketTimeoutException) {
                return SendProblem.TIMEOUT;
            } else if (cause instanceof CertificateException) {
                return SendProblem.of("the server's certificate is not trusted: check its name, its CA and this host's clock");
            } else if (cause instanceof SSLException) {
                problem = SendProblem.of("TLS with the server failed: check the scheme and the port");
            }
        }
        return problem;
    }

    /** Returns a service's error text as one short line with the secrets masked, or "" if {@code errorText} is not a string. */
    static String quote(Object errorText, String... secrets) {
        if (!(errorText instanceof String text)) {
            return "";
        }
        String rest = text;
        for (String secret : secrets) {
            rest = secret.isEmpty() ? rest : rest.replace(secret, "****");
        }
        return MessageText.line(rest, MAX_QUOTE).strip();
    }
}
