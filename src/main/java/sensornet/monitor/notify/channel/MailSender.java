package sensornet.monitor.notify.channel;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import sensornet.base.text.UserText;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.delivery.ChannelSpec.Kind;
import sensornet.monitor.notify.delivery.SendProblem.Reason;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.monitor.notify.message.Errand;
import sensornet.monitor.notify.message.SummaryHooks;

/** Sends email to one recipient. The mail library is hidden behind {@link SmtpCall}, so it is not loaded until it is needed. */
final class MailSender extends ReadableSender {
    private static final int MAX_BYTES = 100_000;
    /** How many times an attachment is tried while the server defers the email. This is enough to outlast greylisting. */
    private static final int TRIES_IF_DEFERRED = 30;
    /** How many times an attachment is tried after other failures. Some servers simply disconnect if an email is too large. */
    private static final int TRIES = 3;
    private static final Set<Reason> DEFERRALS = Set.of(Reason.DEFERRED, Reason.LOGIN_DEFERRED);
    private static final Set<Reason> LOGIN_FAILURES = Set.of(Reason.LOGIN_REFUSED, Reason.LOGIN_DEFERRED);

    final MailAccount account;
    private final MailLogin login;
    private final String to;
    /** The number of consecutive failures to send an email with a report attached. */
    private final AtomicInteger failures = new AtomicInteger();

    private MailSender(MailAccount account, MailLogin login, String to) {
        this.account = account;
        this.login = login;
        this.to = to;
        login.receivers.add(to);
    }

    static List<Sender> of(ChannelUrl url, Map<List<?>, MailLogin> logins) {
        MailAccount account = new MailAccount(url);
        MailLogin login = logins.computeIfAbsent(List.of(account.host, account.port, account.security, account.login, account.password,
                account.from, account.helo), same -> new MailLogin());
        List<String> receivers = new ArrayList<>(url.targets());
        if (receivers.isEmpty()) {
            ChannelUrl.require(!account.anonymous, "has no recipient: add ?to=ADDRESS");
            receivers.add(account.from);
        }
        receivers.addAll(UserText.list(url.parameter("cc")));
        receivers.addAll(UserText.list(url.parameter("bcc")));
        return receivers.stream().<Sender>map(receiver -> new MailSender(account, login, MailAccount.address(receiver))).toList();
    }

    @Override
    public Kind kind() {
        return Kind.MAIL;
    }

    @Override
    public String destination() {
        return to.toLowerCase(Locale.ROOT);
    }

    @Override
    public String server() {
        return account.host + ":" + account.port;
    }

    @Override
    SendResult post(ReadableMessage message, String link) {
        return mail(message, link, "", null);
    }

    @Override
    SendResult checkConnection() {
        return login.checkConnection(account, to);
    }

    /** Attaches a memo's report, if any. Temporary failures are retried; if the report cannot be sent, the text is sent without it. */
    @Override
    public SendResult perform(Errand errand, Errand.Context context) {
        if (!(errand instanceof Errand.Tell tell) || tell.memo().attachment().isEmpty()) {
            return super.perform(errand, context);
        }
        ReadableMessage message = new ReadableMessage(tell.memo(), Map::of);
        SendResult result = context.attachment(tell.memo()).map(file -> mail(message, context.link(), "", file))
                .filter(whole -> whole.isSent() || (whole.verdict() == SendResult.Verdict.FAILED
                        && failures.incrementAndGet() < (DEFERRALS.contains(whole.problem().reason()) ? TRIES_IF_DEFERRED : TRIES)))
                .orElseGet(() -> mail(message, context.link(), "\nThe report could not be attached: get it with peer report.\n", null));
        if (result.isSent()) {
            failures.set(0);
        }
        return result;
    }

    private SendResult mail(ReadableMessage message, String link, String note, SummaryHooks.Attachment file) {
        // Use the shared login check first, so that a wrong password does not cause one failed login for each recipient.
        SendResult check = login.receivers.size() > 1 && !account.password.isEmpty() ? checkConnection() : SendResult.SENT;
        if (LOGIN_FAILURES.contains(check.problem().reason())) {
            return check;
        }
        String text = message.text(MAX_BYTES) + "\n" + note + (link.isEmpty() ? "" : "\n" + link + "\n");
        // Mail servers drop duplicates by message id. The id includes the recipient, since two recipients may share a mailbox.
        String id = message.key() + "." + Notice.digest(destination()).substring(0, 8);
        return new SmtpCall(account, file).send(to, id, message.subject(), text);
    }
}
