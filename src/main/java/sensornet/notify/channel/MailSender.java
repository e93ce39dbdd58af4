package sensornet.notify.channel;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import sensornet.alarm.Notice;
import sensornet.notify.delivery.ChannelSpec.Kind;
import sensornet.notify.delivery.SendResult;

/** One receiver of mail. The mail library is behind {@link SmtpCall}, so it is loaded when the first mail is sent. */
final class MailSender implements Sender {
    private static final int MAX_BYTES = 100_000;
    private static final int MAX_SUBJECT = 150;

    final MailAccount account;
    private final String to;

    private MailSender(MailAccount account, String to) {
        this.account = account;
        this.to = to;
    }

    static List<Sender> of(ChannelUrl url) {
        MailAccount account = new MailAccount(url);
        List<String> receivers = new ArrayList<>(url.targets());
        if (receivers.isEmpty()) {
            ChannelUrl.require(!account.anonymous, "names no receiver: add ?to=ADDRESS");
            receivers.add(account.from);
        }
        receivers.addAll(ChannelUrl.list(url.parameter("cc")));
        receivers.addAll(ChannelUrl.list(url.parameter("bcc")));
        return receivers.stream().<Sender>map(receiver -> new MailSender(account, MailAccount.address(receiver))).toList();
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
    public SendResult send(List<Notice> notices, String link) {
        Bulletin bulletin = new Bulletin(notices);
        String subject = Notice.line(bulletin.title() + ": " + bulletin.first().text(), MAX_SUBJECT);
        String text = bulletin.text(MAX_BYTES) + "\n" + (link.isEmpty() ? "" : "\n" + link + "\n");
        // Mail servers drop a second mail with the same id: right for a copy, but wrong for another receiver in the same mailbox.
        String id = bulletin.key() + "." + Notice.digest(destination()).substring(0, 8);
        return new SmtpCall(account).send(to, id, subject, text);
    }
}
