package sensornet.monitor.notify.channel;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sensornet.monitor.notify.delivery.SendResult;

/**
 * Checks the connection for all receivers of one mail account with a single login to the mail server. Each receiver is checked as a channel
 * of its own, but a server may ban a host after a few failed logins: with five receivers, a wrong password must not cause five failures. So
 * the first check asks the server about every receiver in one session, and the checks of the next few seconds reuse those results.
 */
public final class MailLogin {
    /** How long a check's results are reused. This is shorter than the delay before a refused email is retried. */
    private static final long FRESH_NANOS = 8_000_000_000L;

    /** The addresses of the account's recipients. The list does not change after the options are parsed. */
    final List<String> receivers = new ArrayList<>();
    private final Map<String, SendResult> results = new HashMap<>();
    private long checkedAt;

    /** Returns the result for one receiver. If the cached results are stale, it first checks all receivers in one SMTP session. */
    synchronized SendResult checkConnection(MailAccount account, String receiver) {
        if (results.isEmpty() || System.nanoTime() - checkedAt > FRESH_NANOS) {
            results.clear();
            SendResult sessionResult = new SmtpCall(account, null).checkConnection(receivers, results::put);
            receivers.forEach(each -> results.putIfAbsent(each, sessionResult));
            checkedAt = System.nanoTime();
        }
        return results.get(receiver);
    }
}
