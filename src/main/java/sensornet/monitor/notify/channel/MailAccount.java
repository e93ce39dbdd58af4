package sensornet.monitor.notify.channel;

import static sensornet.monitor.notify.channel.ChannelUrl.require;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.base.text.UserText;
import sensornet.replication.net.Interfaces;

/** The SMTP server and login from a {@code mailto://} URL. Well-known providers need only the user and the password. */
final class MailAccount {
    private static final Pattern ADDRESS = Pattern.compile("[A-Za-z0-9!#$%&'*+=^_`{|}~.-]{1,64}@[A-Za-z0-9._-]{1,253}");
    /** Matches an address with a display name: {@code Anna <a@b>} or {@code Anna:a@b}. */
    private static final Pattern NAMED = Pattern.compile("([^<:]*)[<:]([^<>]*)>?");
    /** Matches what RFC 5321 allows in a greeting: a host name, or an IPv4 or IPv6 address literal. */
    private static final Pattern HELO = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,252}|\\[\\d{1,3}(\\.\\d{1,3}){3}]"
            + "|\\[(?i:IPv6):[0-9A-Fa-f:.]{2,45}]");
    private static final String DEFAULT_NAME = "Sensornet";
    private static final int SMTP_PORT = 25;
    private static final int SSL_PORT = 465;
    private static final int SUBMISSION_PORT = 587;
    private static final List<Provider> PROVIDERS = List.of(
            new Provider("gmail\\.com", "smtp.gmail.com", SUBMISSION_PORT, true),
            new Provider("(hotmail|live)\\.com(\\.au)?", "smtp-mail.outlook.com", SUBMISSION_PORT, true),
            new Provider("outlook\\.com(\\.au)?", "smtp.outlook.com", SUBMISSION_PORT, true),
            new Provider("(smtp\\.)?office365\\.com", "smtp.office365.com", SUBMISSION_PORT, false),
            new Provider("yahoo\\.(com|ca)", "smtp.mail.yahoo.com", SSL_PORT, true),
            new Provider("gmx\\.(com|net|de|at|ch|fr)", "mail.gmx.com", SUBMISSION_PORT, true),
            new Provider("fastmail\\.(com|fm|net|org|de|fr|nl|co\\.uk|com\\.au)", "smtp.fastmail.com", SSL_PORT, true),
            new Provider("zoho(mail)?\\.com", "smtp.zoho.com", SUBMISSION_PORT, true),
            new Provider("yandex\\.(com|ru|ua|by|kz|uz|tr|fr)", "smtp.yandex.ru", SSL_PORT, false),
            new Provider("sendgrid\\.(com|net)", "smtp.sendgrid.net", SSL_PORT, false),
            new Provider("163\\.com", "smtp.163.com", SSL_PORT, true),
            new Provider("(qq|foxmail)\\.com", "smtp.qq.com", SUBMISSION_PORT, true),
            new Provider("comcast\\.net", "smtp.comcast.net", SSL_PORT, true));

    final String host;
    final int port;
    final Security security;
    /** Whether only the password makes the connection use STARTTLS. The port is then still that of an unencrypted connection. */
    final boolean impliesTls;
    final String login;
    final String password;
    final String from;
    final String fromName;
    final List<String> replyTo;
    /** Whether {@link #from} is a placeholder address that cannot receive mail. */
    final boolean anonymous;
    /** The name in the greeting, or "" to greet with this host's address. */
    final String helo;

    /** The connection's encryption mode. The names match the values of Apprise's {@code mode=}. */
    enum Security {
        INSECURE(SMTP_PORT), STARTTLS(SUBMISSION_PORT), SSL(SSL_PORT);

        private final int usualPort;

        Security(int usualPort) {
            this.usualPort = usualPort;
        }
    }

    private record Provider(String domains, String host, int port, boolean loginIsAddress) {
    }

    MailAccount(ChannelUrl url) {
        ChannelUrl.Server domain = ChannelUrl.Server.of(url.authority);
        String smtp = url.parameter("smtp");
        Provider provider = smtp.isEmpty() ? providerOf(domain.host()) : null;
        ChannelUrl.Server server = smtp.isEmpty() ? domain : ChannelUrl.Server.of(smtp);
        host = provider != null ? provider.host() : server.host();
        int given = server.port() > 0 ? server.port() : domain.port();
        Security written = security(url, given, provider);
        port = given > 0 ? given : written.usualPort;

        String user = url.parameter("user").isEmpty() ? url.user : url.parameter("user");
        String secret = url.parameter("pass", "password");
        password = secret.isEmpty() ? url.password : secret;
        require(password.isEmpty() || !user.isEmpty(), "has a password but no user: write mailtos://USER:PASSWORD@DOMAIN");
        impliesTls = exposesPassword(written, password, host) && url.parameter("mode").isEmpty();
        security = impliesTls ? Security.STARTTLS : written;
        String own = ownAddress(user, domain.host());
        login = wantsAddressAsLogin(host, domain.host()) ? own : user;
        require(!url.parameter("reply").equalsIgnoreCase("yes"), "reply=yes is only for ntfy buttons: for mail, give a Reply-To address");
        replyTo = UserText.list(url.parameter("reply")).stream().map(MailAccount::address).toList();

        String sender = url.parameter("from");
        String name = url.parameter("name");
        boolean isAddress = sender.contains("@");
        from = address(isAddress ? sender : own);
        fromName = name.isEmpty() ? nameIn(sender) : name;
        anonymous = user.isEmpty() && !isAddress;
        helo = checkHelo(url.parameter("helo"));
    }

    private static String checkHelo(String name) {
        require(name.isEmpty() || HELO.matcher(name).matches(),
                "helo= must be a host name such as lab1.example.org, or an address such as [192.0.2.1] or [IPv6:2001:db8::1]");
        return name;
    }

    /** Returns the well-known provider for the domain, or null if there is none. */
    private static Provider providerOf(String domain) {
        return PROVIDERS.stream().filter(provider -> domain.matches(provider.domains())).findFirst().orElse(null);
    }

    /**
     * Returns the encryption given by {@code mode=}, or else infers it from the port, the provider or the scheme.
     *
     * @param givenPort the URL's port, or -1 if it has none
     * @param provider the well-known provider, or null
     */
    private static Security security(ChannelUrl url, int givenPort, Provider provider) {
        String mode = url.choice("mode", "insecure", "starttls", "ssl");
        if (!mode.isEmpty()) {
            return Security.valueOf(mode.toUpperCase(Locale.ROOT));
        }
        int port = givenPort > 0 || provider == null ? givenPort : provider.port();
        if (port == SSL_PORT) {
            return Security.SSL;
        }
        return provider != null || url.scheme.equals("mailtos") ? Security.STARTTLS : Security.INSECURE;
    }

    private static boolean exposesPassword(Security security, String password, String host) {
        return security == Security.INSECURE && !password.isEmpty() && !Interfaces.namesLoopback(host);
    }

    /** Returns the user's email address, or the placeholder {@code sensornet@DOMAIN} if there is no user. */
    private static String ownAddress(String user, String domain) {
        if (user.contains("@")) {
            return user;
        }
        boolean isIpv6 = domain.startsWith("[");
        return (user.isEmpty() ? "sensornet" : user) + "@" + (isIpv6 ? "localhost" : domain);
    }

    /**
     * Returns whether the login must be the full email address. This also applies if {@code smtp=} names the provider's own server, as it
     * does in the URLs that Apprise prints.
     */
    private static boolean wantsAddressAsLogin(String server, String domain) {
        Provider provider = providerOf(domain);
        return provider != null && provider.loginIsAddress() && provider.host().equals(server);
    }

    /** Returns the display name in a {@code from=} value (a name, an address, or both), or else the default name. */
    private static String nameIn(String sender) {
        if (!sender.contains("@")) {
            return sender.isEmpty() ? DEFAULT_NAME : sender;
        }
        Matcher named = NAMED.matcher(sender);
        return named.matches() ? named.group(1).replace('+', ' ').strip() : DEFAULT_NAME;
    }

    /** Returns the validated email address without its display name. */
    static String address(String text) {
        Matcher named = NAMED.matcher(text);
        String address = (named.matches() ? named.group(2) : text).strip();
        require(ADDRESS.matcher(address).matches(), "an email address is not of the form anna@example.org: check the user, from= and"
                + " the recipients; in a password, write / as %2F and ? as %3F");
        return address;
    }
}
