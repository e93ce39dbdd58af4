package sensornet.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.alarm.Notice;
import sensornet.base.text.UserText;

/**
 * Splits the URL of a channel, {@code scheme://user:password@host:port/a/b?key=value}, into its parts and decodes their percent escapes.
 * The URLs follow those of the notification tool Apprise, so this class accepts more than {@link URI} does. The user name may contain an
 * {@code @}, and a service's access token may stand in the place of the host, as in {@code tgram://BOT_TOKEN/CHAT_ID}.
 *
 * <p>Error messages quote no value from the URL, because any part may be a secret in the wrong place.
 */
final class ChannelUrl {
    private static final String ESCAPES = "in a password, write / as %2F, ? as %3F, & as %26 and % as %25";
    private static final Pattern SERVER = Pattern.compile("(\\[[0-9A-Fa-f:.]{2,45}]|[A-Za-z0-9._-]{1,253})(?::(\\d{1,5}))?");
    /** Parameters of Apprise that change only the look or the timing: a URL that is copied from there keeps working. */
    private static final Set<String> IGNORED = Set.of("format", "overflow", "image", "emojis", "rto", "cto", "store", "avatar_url",
            "preview", "detect", "mdv", "content", "tz", "footer", "footer_logo", "timestamp", "blocks", "avatar", "fields", "wrap", "tts",
            "href", "flags", "retry", "wait", "optional", "redirect", "batch");
    /** Features of Apprise that a peer lacks. Apprise prints them also when they are off. */
    private static final Set<String> ONLY_OFF = Set.of("pgp", "wkd", "e2ee", "inline");

    final String scheme;
    final String user;
    final String password;
    /** As written, with the port. */
    final String authority;
    private final List<String> path;
    private final Map<String, String> query = new LinkedHashMap<>();
    private final Set<String> known = new TreeSet<>();

    ChannelUrl(String url) {
        int colon = url.indexOf("://");
        scheme = url.substring(0, colon).toLowerCase(Locale.ROOT);
        String[] halves = url.substring(colon + 3).split("\\?", 2);
        String[] segments = halves[0].split("/", -1);
        int at = segments[0].lastIndexOf('@');
        String[] login = segments[0].substring(0, Math.max(0, at)).split(":", 2);
        user = decode(login[0]);
        password = login.length > 1 ? decode(login[1]) : "";
        authority = decode(segments[0].substring(at + 1));
        path = Arrays.stream(segments).skip(1).map(ChannelUrl::decode).toList();
        for (String pair : halves.length > 1 ? halves[1].split("&") : new String[0]) {
            String[] parts = pair.split("=", 2);
            String key = parts[0].toLowerCase(Locale.ROOT);
            if (!pair.isEmpty() && query.put(key, parts.length > 1 ? decode(parts[1]) : "") != null) {
                throw new IllegalArgumentException("a parameter is given twice: give it once, and separate several targets with commas");
            }
        }
    }

    /** Lets a service read the URL, and then refuses each parameter that the service has not asked for. */
    static List<Sender> read(String url, Function<ChannelUrl, List<Sender>> service) {
        ChannelUrl parts = new ChannelUrl(url);
        List<Sender> senders = service.apply(parts);
        parts.refuseUnknownParameters();
        return senders;
    }

    /** A host with an optional port; the port is -1 if there is none. */
    record Server(String host, int port) {
        static Server of(String text) {
            Matcher server = SERVER.matcher(text);
            boolean valid = server.matches();
            int port = valid && server.group(2) != null ? Integer.parseInt(server.group(2)) : -1;
            if (!valid || port == 0 || port > 65_535) {
                throw new IllegalArgumentException("the server must be HOST or HOST:PORT, with a port from 1 to 65535; " + ESCAPES);
            }
            return new Server(server.group(1).toLowerCase(Locale.ROOT), port);
        }

        /** With the usual port of its scheme, if it names none. */
        static Server of(URI uri) {
            Server server = of(uri.getRawAuthority());
            int usualPort = uri.getScheme().equalsIgnoreCase("https") ? 443 : 80;
            return server.port > 0 ? server : new Server(server.host, usualPort);
        }

        /** An IPv6 address without its brackets. */
        String bareHost() {
            return host.replaceAll("[\\[\\]]", "");
        }

        @Override
        public String toString() {
            return port < 0 ? host : host + ":" + port;
        }
    }

    boolean hasPath() {
        return path.stream().anyMatch(segment -> !segment.isEmpty());
    }

    /** The segments of the path, and the values of {@code to}. */
    List<String> targets() {
        List<String> targets = new ArrayList<>();
        path.forEach(segment -> targets.addAll(list(segment)));
        targets.addAll(list(parameter("to")));
        return targets;
    }

    static List<String> list(String text) {
        return UserText.list(text);
    }

    /** The value of the first of these that is given, or empty. Reading a parameter makes it known, so that it is not refused. */
    String parameter(String... names) {
        known.addAll(List.of(names));
        return Arrays.stream(names).map(name -> query.getOrDefault(name, "")).filter(value -> !value.isEmpty()).findFirst().orElse("");
    }

    /** The value in lower case, which must be one of the choices; or empty. */
    String choice(String name, String... choices) {
        String value = parameter(name).toLowerCase(Locale.ROOT);
        require(value.isEmpty() || List.of(choices).contains(value), name + "= must be one of " + String.join(", ", choices));
        return value;
    }

    /** Reads a parameter that is yes or no; no if it is not given. */
    boolean readFlag(String name) {
        return Set.of("yes", "true", "1").contains(choice(name, "yes", "no", "true", "false", "1", "0"));
    }

    /** Where the requests to a hosted service go: {@code server=} names a relay, or a server of one's own. */
    String api(String hosted) {
        String given = parameter("server").replaceFirst("/$", "");
        require(given.isEmpty() || given.matches("https?://[^/@?#]+(/[A-Za-z0-9._/-]*)?"), "server= must have the form https://HOST:PORT");
        return given.isEmpty() ? hosted : web(given).toString();
    }

    /** A misspelt {@code after} must not wake the wrong person at once. */
    private void refuseUnknownParameters() {
        require(query.getOrDefault("verify", "yes").matches("(?i)yes|true|1"),
                "certificates are always checked: leave verify= out, and add the server's CA to Java's trust store");
        known.add("after");
        List<String> unknown = query.keySet().stream().filter(key -> !isAllowed(key)).toList();
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException("unknown parameter" + (isNoSecret(unknown) ? " " + unknown.get(0) + "=" : "") + ": "
                    + scheme + ":// accepts " + String.join(", ", known) + "; " + ESCAPES);
        }
    }

    private boolean isAllowed(String key) {
        if (known.contains(key) || IGNORED.contains(key) || key.equals("verify")) {
            return true;
        }
        return ONLY_OFF.contains(key) && query.get(key).matches("(?i)no|none|false|0");
    }

    /**
     * Whether an error may name the first of the unknown parameters. Behind a bare {@code ?} or {@code &}, the rest of a password looks
     * like a parameter, as {@code two} does in {@code user:one?two=three@host} and in {@code ?pass=one&two=three}.
     */
    private boolean isNoSecret(List<String> unknown) {
        String first = unknown.get(0);
        if (ONLY_OFF.contains(first) || first.equals("email")) {
            return true; // parameters of Apprise
        }
        boolean looksLikeParameter = first.matches("[a-z_-]{1,20}") && !query.get(first).isEmpty();
        boolean mayBeInLogin = unknown.stream().anyMatch(key -> (key + query.get(key)).contains("@"));
        boolean followsPassword = query.keySet().stream().takeWhile(key -> !key.equals(first)).anyMatch(key -> key.startsWith("pass"));
        return looksLikeParameter && !mayBeInLogin && !followsPassword;
    }

    /** Hosts with the same destination get the same, and six digits are too few to tell what the destination is. */
    static String fingerprint(String destination) {
        return Notice.digest(destination).substring(0, 6);
    }

    /** An http or https address without a login. */
    static URI web(String url) {
        try {
            URI uri = new URI(new URI(url).toASCIIString());
            Server.of(uri.getRawAuthority() == null ? "" : uri.getRawAuthority());
            return uri;
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("is not a valid URL: write a space as %20; " + ESCAPES);
        }
    }

    static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** A plus stays a plus, as mail addresses need it, and a percent sign that begins no escape stays too. */
    static String decode(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] == '%' && i + 2 < bytes.length && HexFormat.isHexDigit(bytes[i + 1]) && HexFormat.isHexDigit(bytes[i + 2])) {
                out.write(HexFormat.fromHexDigit(bytes[i + 1]) * 16 + HexFormat.fromHexDigit(bytes[i + 2]));
                i += 2;
            } else {
                out.write(bytes[i]);
            }
        }
        String decoded = out.toString(UTF_8);
        require(decoded.chars().noneMatch(Character::isISOControl), "contains an escaped control character; " + ESCAPES);
        return decoded;
    }
}
