package sensornet.notify.channel;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sensornet.base.Internal;
import sensornet.notify.delivery.SendResult;

/** What the receivers of one mail account share. A server bans a host after a few failed logins, so one login stands for all. */
@Internal
public final class MailLogin {
    /** For so long the result of a check holds. It is less than the pause before a refused mail is tried again. */
    private static final long FRESH_NANOS = 8_000_000_000L;

    /** Complete once the options are read. */
    final List<String> receivers = new ArrayList<>();
    private final Map<String, SendResult> proofs = new HashMap<>();
    private long provedAt;

    /** Checks all receivers in one session, unless that has just been done. */
    synchronized SendResult prove(MailAccount account, String receiver) {
        if (proofs.isEmpty() || System.nanoTime() - provedAt > FRESH_NANOS) {
            proofs.clear();
            SendResult rest = new SmtpCall(account, null).prove(receivers, proofs::put);
            receivers.forEach(each -> proofs.putIfAbsent(each, rest));
            provedAt = System.nanoTime();
        }
        return proofs.get(receiver);
    }
}
