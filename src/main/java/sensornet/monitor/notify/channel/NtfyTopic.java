package sensornet.monitor.notify.channel;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import sensornet.monitor.notify.delivery.ChannelSpec;

/** The address of an ntfy topic, to which a phone subscribes. It does not include this host's login. */
public record NtfyTopic(URI address) {
    public static final String PUBLIC_SERVER = NtfyEndpoint.HOSTED;
    /** The hash length in a person's topic name: 96 bits are unguessable, but short enough to type into the app. */
    private static final int DERIVED_BYTES = 12;
    private static final Pattern LOGIN = Pattern.compile("(?<=://)[^/?]*@");
    private static final Pattern LOGIN_PARAMETER = Pattern.compile("(?i)(?<=[?&])(token|auth|tls)=[^&]*");
    private static final String ANDROID = """
            On Android, turn on "Instant delivery" for this topic, or an alarm can be late or lost. An alarm sounds only
            once, unless you turn on "Keep alerting for highest priority" in the app's settings. To stop that sound, swipe
            the message away after you tap a button. Also let the app override Do Not Disturb.""";
    private static final String IPHONE = """
            A muted iPhone stays silent. "Critical Alerts" changes that, but needs version 1.8 of the app, which was
            unreleased as of November 2026. A push can also be lost, so add a second channel, such as Pushover or a voice call.""";
    private static final String OWN_SERVER = """
            The phone must reach this server from home too. For an iPhone, the server needs upstream-base-url.""";

    /** Returns the topics in a {@code --notify} value; none if the value is empty or names another service. */
    public static List<NtfyTopic> in(String channel) {
        return channel.isEmpty() ? List.of() : ChannelOption.parse(channel).senders().stream()
                .filter(sender -> sender.kind() == ChannelSpec.Kind.NTFY).map(NtfyTopic::of).toList();
    }

    public static NtfyTopic of(Sender ntfy) {
        return new NtfyTopic(URI.create(ntfy.destination()));
    }

    /** Derives a person's topic name without revealing this topic. Never change the algorithm: phones subscribe to the result. */
    String derive(String salt) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(name().getBytes(StandardCharsets.UTF_8), mac.getAlgorithm()));
            return "sensornet-" + HexFormat.of().formatHex(mac.doFinal(salt.getBytes(StandardCharsets.UTF_8)), 0, DERIVED_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has HmacSHA256", e);
        }
    }

    /** Returns a {@code --notify} URL for {@code topic}, with the same server and login as the ntfy URL {@code channel}. */
    public static String siblingUrl(String channel, String topic) {
        URI address = in(channel).get(0).address();
        String login = LOGIN.matcher(channel).results().map(MatchResult::group).findFirst().orElse("");
        String query = LOGIN_PARAMETER.matcher(channel).results().map(MatchResult::group).collect(Collectors.joining("&"));
        return (address.getScheme().equals("http") ? "ntfy://" : "ntfys://") + login + address.getRawAuthority() + "/" + topic
                + (query.isEmpty() ? "" : "?" + query);
    }

    public String name() {
        return address.getPath().substring(1);
    }

    public String server() {
        return address.getScheme() + "://" + address.getRawAuthority();
    }

    /**
     * Returns paragraphs on how to make a phone ring reliably at night, which are shown with the QR code. The dashboard relies on their
     * order: Android, iPhone, and then the user's own server, if there is one.
     */
    public List<String> advice() {
        boolean isPublic = address.getRawAuthority().equals(PUBLIC_SERVER);
        return isPublic ? List.of(ANDROID, IPHONE) : List.of(ANDROID, IPHONE, OWN_SERVER);
    }

    /** Returns a link that opens the Android app and subscribes to the topic. The iOS app does not support such links. */
    public String appLink() {
        return "ntfy://" + address.getRawAuthority() + address.getPath() + (address.getScheme().equals("http") ? "?secure=false" : "");
    }
}
