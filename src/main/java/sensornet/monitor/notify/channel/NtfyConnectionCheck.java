package sensornet.monitor.notify.channel;

import java.net.InetAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import sensornet.domain.health.Finding;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.SendProblem;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.replication.net.Interfaces;

/** Checks, without publishing a message, that this host may write to an ntfy topic, and that buttons and {@code dark=} can work. */
final class NtfyConnectionCheck {
    private static final Double DELAY_WITHOUT_CACHE = 40_002.0;
    private static final Double TOO_MANY_LOGINS = 42_909.0;
    private static final long RECHECK_MS = 300_000;
    private static final Pattern LOCAL_NAME = Pattern.compile("[\\w-]+|.*\\.(local|lan|internal|home\\.arpa)\\.?");

    private final NtfyEndpoint topic;
    private final ChannelTraits traits;
    private final String host;
    private volatile boolean hasLocalAddress;
    private volatile boolean refusesButtons;

    NtfyConnectionCheck(NtfyEndpoint topic, ChannelTraits traits) {
        this.topic = topic;
        this.traits = traits;
        host = ChannelUrl.Server.of(topic.uri).host();
    }

    SendResult checkConnection() {
        hasLocalAddress |= traits.darkMs() > 0 && !host.equals(NtfyEndpoint.HOSTED) && WebConnection.addresses(host, 1).stream()
                .allMatch(address -> !address.isUnresolved() && isLocal(address.getAddress()));
        SendResult result = dryRun(topic.call(URI.create(topic.uri + "/publish"), null)).send(this::resultOf);
        if (!result.isSent() || !traits.hasButtons()) {
            return result;
        }
        // Check the reply topic without a login, because that is how a phone's buttons post to it.
        dryRun(new WebCall(URI.create(topic.replies() + "/publish"), "", null)).send(reply -> {
            if (reply.status() < 429) {
                refusesButtons = reply.status() == 401 || reply.status() == 403;
            }
            return SendResult.SENT;
        });
        return refusesButtons ? new SendResult(SendResult.Verdict.SENT, SendProblem.NONE, RECHECK_MS) : result;
    }

    /**
     * Turns the call into a dry run by requesting a delay without caching, which ntfy always rejects. The server rejects it after checking
     * the login and the write permission, but before it counts the message or notifies a phone.
     */
    private static WebCall dryRun(WebCall call) {
        return call.header("X-Delay", "1h").header("X-Cache", "no").header("X-Priority", "min");
    }

    private SendResult resultOf(WebCall.Reply reply) {
        Object code = reply.json().get("code");
        return DELAY_WITHOUT_CACHE.equals(code) || (reply.declinesCheck() && !TOO_MANY_LOGINS.equals(code)) ? SendResult.SENT
                : topic.resultOf(reply);
    }

    private static boolean isLocal(InetAddress address) {
        byte[] bytes = address.getAddress();
        boolean isUniqueLocal = bytes.length > 4 && (bytes[0] & 0xfe) == 0xfc;
        return address.isLoopbackAddress() || address.isSiteLocalAddress() || address.isLinkLocalAddress() || isUniqueLocal;
    }

    /**
     * Returns the channel's configuration problems. Those inferred from the server's address are only advice, because an address does not
     * prove where a server is or who uses it. Thread-safe.
     */
    List<Finding> findings(String channel) {
        List<Finding> found = new ArrayList<>();
        boolean isLoopback = Interfaces.namesLoopback(host);
        if (refusesButtons) {
            found.add(Finding.trouble(Finding.BUTTONS_REFUSED, channel, "the server refuses the buttons of channel " + channel
                    + ", which send no credentials (HTTP 401 or 403)", "on the server, run: ntfy access everyone TOPIC-reply write")
                    .meaning("alarms to " + ChannelSpec.spoken(channel) + " cannot be acknowledged with their button"));
        }
        if (traits.hasButtons() && isLoopback) {
            found.add(Finding.advice(Finding.BUTTONS_LOCAL, channel, "the buttons of channel " + channel + " point to localhost, which"
                    + " on a phone is the phone itself", "run peer setup, and enter the server address that the phone uses")
                    .meaning("the buttons in messages to " + ChannelSpec.spoken(channel) + ", such as Acknowledge, may not work"));
        }
        if (traits.darkMs() > 0 && (isLoopback || hasLocalAddress || LOCAL_NAME.matcher(host).matches())) {
            found.add(Finding.advice(Finding.DARK_LOCAL, channel, "the server of channel " + channel + " is in the local network,"
                    + " so a power failure stops it too", "put dark= on a server outside the building, or use --ping")
                    .meaning("you may not be notified of a power failure"));
        }
        return found;
    }
}
