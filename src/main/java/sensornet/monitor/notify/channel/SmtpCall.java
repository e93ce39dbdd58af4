package sensornet.monitor.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import jakarta.mail.internet.MimeUtility;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import javax.net.ssl.SSLException;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import sensornet.base.Fuse;
import sensornet.monitor.notify.channel.MailAccount.Security;
import sensornet.monitor.notify.delivery.SendProblem;
import sensornet.monitor.notify.delivery.SendProblem.Reason;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.monitor.notify.message.SummaryHooks;

/** One SMTP session, which sends an email or checks the connection. Its total time and the size of the replies are limited. */
final class SmtpCall {
    private static final int LIMIT_MS = 30_000;
    private static final int ATTACHMENT_MS = 120_000;
    /** The timeout of a connection check. It is shorter than the time for which {@code alarm test} waits. */
    private static final int CHECK_MS = 20_000;
    private static final int CONNECT_MS = 10_000;
    private static final int MAX_REPLY_BYTES = 256 * 1024;
    /** This reply code does not count as a deferral, because a smaller email may fit. */
    private static final int OUT_OF_STORAGE = 452;
    private static final int TLS_NOT_AVAILABLE = 454;
    private static final String REPLY_CODE = "(?m)^\\d{3}[ -]";

    private final MailAccount account;
    private final SummaryHooks.Attachment file;

    /** @param file the attachment, or null if there is none */
    SmtpCall(MailAccount account, SummaryHooks.Attachment file) {
        this.account = account;
        this.file = file;
    }

    /** The SMTP commands to run after the login. */
    @FunctionalInterface
    private interface Dialogue {
        void run(Session session, SMTPTransport transport) throws MessagingException, IOException;
    }

    SendResult send(String to, String id, String subject, String text) {
        return call(to, file == null ? LIMIT_MS : ATTACHMENT_MS, (session, transport) -> {
            MimeMessage mail = mail(session, to, id, subject, text);
            transport.sendMessage(mail, mail.getAllRecipients());
        });
    }

    /**
     * Checks the login and the recipients without sending an email. A server that will not relay for this host refuses {@code RCPT TO}. A
     * 4xx reply to that command is taken as greylisting, and is not a failure.
     *
     * @param refused called for each recipient that the server refuses; the returned result applies to all other recipients
     */
    SendResult checkConnection(List<String> receivers, BiConsumer<String, SendResult> refused) {
        return call("", CHECK_MS, (session, transport) -> {
            transport.issueCommand("MAIL FROM:<" + account.from + ">", 250);
            for (String to : receivers) {
                if (transport.simpleCommand("RCPT TO:<" + to + ">") >= 500) {
                    String errorText = Problems.quote(transport.getLastServerResponse(), account.password, to, account.from);
                    refused.accept(to, SendResult.refused("SMTP " + errorText));
                }
            }
        });
    }

    private SendResult call(String to, int limitMs, Dialogue dialogue) {
        long began = System.nanoTime();
        try (Socket socket = WebConnection.dial(WebConnection.addresses(account.host, account.port), BoundedSocket::new,
                began + CONNECT_MS * 1_000_000L);
                Fuse fuse = Fuse.lit(socket, began + limitMs * 1_000_000L)) {
            Session session = Session.getInstance(properties(socket));
            Transport transport = new Transport(session);
            try {
                boolean login = !account.password.isEmpty();
                transport.connect(account.host, account.port, login ? account.login : null, login ? account.password : null);
                dialogue.run(session, transport);
            } catch (MessagingException e) {
                return fuse.isBurnt() ? SendResult.failed(SendProblem.TIMEOUT)
                        : transport.refusal.orElseGet(() -> resultOf(e, transport.getLastReturnCode(), to));
            }
            quit(transport);
            return SendResult.SENT;
        } catch (IOException e) {
            return SendResult.failed(Problems.of(e));
        }
    }

    private static void quit(SMTPTransport transport) {
        try {
            transport.close();
        } catch (MessagingException e) {
            // The server has already accepted the email, so reporting a failure would cause a duplicate.
        }
    }

    private Properties properties(Socket socket) {
        Properties properties = new Properties();
        properties.put("mail.smtp.socketFactory", new OneSocket(socket));
        properties.setProperty("mail.smtp.socketFactory.fallback", "false");
        properties.setProperty("mail.smtp.connectiontimeout", Integer.toString(CONNECT_MS));
        properties.setProperty("mail.smtp.quitwait", "false");
        properties.setProperty("mail.smtp.ssl.enable", Boolean.toString(account.security == Security.SSL));
        properties.setProperty("mail.smtp.ssl.checkserveridentity", "true");
        properties.setProperty("mail.smtp.starttls.enable", Boolean.toString(account.security == Security.STARTTLS));
        properties.setProperty("mail.smtp.starttls.required", Boolean.toString(account.security == Security.STARTTLS));
        // These two properties stop the library from looking up this host's name, which is slow without DNS.
        properties.setProperty("mail.smtp.localhost", account.helo.isEmpty() ? addressLiteral(socket.getLocalAddress()) : account.helo);
        properties.setProperty("mail.from", account.from);
        return properties;
    }

    /** Returns the address in the form of RFC 5321, which has no place for the scope of an IPv6 address. */
    private static String addressLiteral(InetAddress address) {
        return "[" + (address instanceof Inet6Address ? "IPv6:" : "") + address.getHostAddress().replaceFirst("%.*", "") + "]";
    }

    private MimeMessage mail(Session session, String to, String id, String subject, String text) throws MessagingException, IOException {
        MimeMessage mail = new MimeMessage(session) {
            @Override
            protected void updateMessageID() throws MessagingException {
                setHeader("Message-ID", "<" + id + "@sensornet.invalid>");
            }
        };
        mail.setFrom(new InternetAddress(account.from, account.fromName, "UTF-8"));
        mail.setRecipient(Message.RecipientType.TO, new InternetAddress(to, null, "UTF-8"));
        // Break up "=?": the library leaves ASCII unencoded, so a mail client would decode a name that looks like a MIME encoded word.
        mail.setHeader("Subject", MimeUtility.fold(9, MimeUtility.encodeText(subject.replace("=?", "= ?"), "UTF-8", null)));
        mail.setHeader("Auto-Submitted", "auto-generated");
        if (!account.replyTo.isEmpty()) {
            mail.setHeader("Reply-To", String.join(", ", account.replyTo));
        }
        if (file == null) {
            mail.setText(text, "UTF-8");
        } else {
            MimeBodyPart body = new MimeBodyPart();
            body.setText(text, "UTF-8");
            MimeBodyPart page = new MimeBodyPart();
            page.setText(file.html(), "UTF-8", "html");
            page.setFileName(file.fileName());
            page.setHeader("Content-Type", "text/html; charset=UTF-8");
            mail.setContent(new MimeMultipart(body, page));
        }
        mail.saveChanges();
        return mail;
    }

    /** Converts the exception to a result. In SMTP, 4xx is a temporary failure and 5xx is a permanent one. */
    private SendResult resultOf(MessagingException failure, int lastCode, String to) {
        Exception cause = failure.getNextException() instanceof SMTPAddressFailedException address ? address : failure;
        int code = replyCode(cause, lastCode);
        if (failure instanceof AuthenticationFailedException && code > 0) {
            String problem = "SMTP " + code + ", the server refuses the user or the password: " + reason(failure);
            return code / 100 == 4 ? SendResult.failed(SendProblem.of(Reason.LOGIN_DEFERRED, problem))
                    : SendResult.refused(SendProblem.of(Reason.LOGIN_REFUSED, problem));
        }
        boolean quotable = cause instanceof SMTPAddressFailedException || cause instanceof SMTPSendFailedException;
        if (code == TLS_NOT_AVAILABLE && !quotable && account.impliesTls) {
            return SendResult.failed(withWayOut(SendProblem.of("SMTP " + code + ", the server cannot start TLS: check its certificate")));
        }
        if (code >= 400) {
            String problem = "SMTP " + (quotable ? Problems.quote(cause.getMessage(), account.password, to, account.from) : code);
            Reason reason = code == OUT_OF_STORAGE ? Reason.OTHER : Reason.DEFERRED;
            return code >= 500 ? SendResult.refused(problem) : SendResult.failed(SendProblem.of(reason, problem));
        }
        if (String.valueOf(failure.getMessage()).startsWith("STARTTLS is required")) {
            return SendResult.refused(withWayOut(SendProblem.of("the server offers no STARTTLS: check the port and mode=")));
        }
        boolean isTlsFailure = failure.getCause() instanceof SSLException;
        return SendResult.failed(isTlsFailure ? withWayOut(Problems.of(failure)) : Problems.of(failure));
    }

    /** Extends a failure of TLS, if the URL has not asked for TLS. A timeout or a broken connection is no such failure. */
    private SendProblem withWayOut(SendProblem problem) {
        if (!account.impliesTls || problem.isUnanswered()) {
            return problem;
        }
        return SendProblem.of(Reason.TLS_REQUIRED, problem.text() + "; or add mode=insecure to the URL, to send the password unencrypted");
    }

    private static int replyCode(Exception cause, int lastCode) {
        if (cause instanceof SMTPAddressFailedException address) {
            return address.getReturnCode();
        }
        return cause instanceof SMTPSendFailedException send ? send.getReturnCode() : lastCode;
    }

    /**
     * Returns the server's reason for refusing the login, such as that it requires an app password. The server may echo the credentials, so
     * the password and the Base64 forms of the login are masked.
     */
    private String reason(MessagingException failure) {
        String plain = "\0" + account.login + "\0" + account.password;
        Stream<String> sent = Stream.of(account.login + plain, plain, account.password, account.login)
                .map(secret -> Base64.getEncoder().withoutPadding().encodeToString(secret.getBytes(UTF_8)));
        return Problems.quote(String.valueOf(failure.getMessage()).replaceAll(REPLY_CODE, ""),
                Stream.concat(sent, Stream.of(account.password)).toArray(String[]::new));
    }

    /** Remembers a refusal of the connection or the greeting. The library forgets the reply, or goes on after it. */
    private final class Transport extends SMTPTransport {
        private static final String CONNECTION = "connection";

        private Optional<SendResult> refusal = Optional.empty();
        /** What the next reply accepts or refuses, or "" if it is a later step. */
        private String step = CONNECTION;

        Transport(Session session) {
            super(session, null);
        }

        @Override
        protected void sendCommand(String command) throws MessagingException {
            step = command.matches("(EHLO|HELO) .*") ? "greeting " + getLocalHost() : "";
            super.sendCommand(command);
        }

        @Override
        protected int readServerResponse() throws MessagingException {
            int code = super.readServerResponse();
            if (code > 0 && !step.isEmpty()) {
                refusal = code < 400 ? Optional.empty() : Optional.of(describe(code));
            }
            step = "";
            return code;
        }

        private SendResult describe(int code) {
            String problem = "SMTP " + code + ", the server refuses the " + step + ": "
                    + Problems.quote(getLastServerResponse().replaceAll(REPLY_CODE, ""), account.password)
                    + (step.equals(CONNECTION) ? "" : "; set helo= in the URL to a name that the server accepts");
            return code >= 500 ? SendResult.refused(problem) : SendResult.failed(SendProblem.of(Reason.DEFERRED, problem));
        }
    }

    /** A socket that limits the bytes received, because the mail library would read lines of any length. */
    private static final class BoundedSocket extends Socket {
        private int received;

        /** Does nothing if already connected. The caller connects first, since the mail library would try only one server address. */
        @Override
        public void connect(SocketAddress address, int timeoutMs) throws IOException {
            if (!isConnected()) {
                super.connect(address, timeoutMs);
            }
        }

        @Override
        public InputStream getInputStream() throws IOException {
            return new FilterInputStream(super.getInputStream()) {
                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    int n = in.read(bytes, offset, length);
                    received += Math.max(0, n);
                    if (received > MAX_REPLY_BYTES) {
                        throw new IOException("the server says too much");
                    }
                    return n;
                }
            };
        }
    }

    /** Hands the mail library an existing socket, which the {@link Fuse} closes at the deadline. The library adds TLS on top. */
    private static final class OneSocket extends SocketFactory {
        private final Socket socket;

        OneSocket(Socket socket) {
            this.socket = socket;
        }

        @Override
        public Socket createSocket() {
            return socket;
        }

        @Override
        public Socket createSocket(String host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress local, int localPort) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(InetAddress host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
            throw new UnsupportedOperationException();
        }
    }
}
