package sensornet.monitor.notify.channel;

import java.net.URI;
import java.util.List;
import sensornet.monitor.notify.delivery.ChannelSpec.Kind;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.monitor.notify.message.ChannelTraits;

/**
 * The base class of the senders that post messages to a team's chat: Slack, Discord and Teams. This class holds the URL to post to, checks
 * that the server can be reached, and turns the server's reply into success or failure. Each subclass builds the message in the format of
 * its service.
 *
 * <p>In the logbook, such a channel has the kind "webhook". An unnamed channel's id includes its kind, and stored rules and other hosts
 * know the channel by that id, so the kind must not change.
 */
abstract class ChatSender extends ReadableSender {
    final URI uri;
    private final String service;

    ChatSender(String service, String url) {
        this.service = service;
        uri = ChannelUrl.web(url);
    }

    @Override
    public Kind kind() {
        return Kind.WEBHOOK;
    }

    /** Returns the URL. A subclass appends anything else that selects the recipient, such as a token sent in a header. */
    @Override
    public String destination() {
        return uri.toString();
    }

    @Override
    public String server() {
        return uri.getRawAuthority();
    }

    @Override
    public ChannelTraits traits() {
        return new ChannelTraits(service, ChannelUrl.fingerprint(destination()), false, 0);
    }

    @Override
    SendResult checkConnection() {
        return new WebCall(uri, "", null).testConnection();
    }

    /** Converts the reply to a result. {@code errorText} is the service's error text, from which the URL's secrets are removed. */
    SendResult resultOf(WebCall.Reply reply, Object errorText) {
        if (reply.status() / 100 == 2 && reply.body().strip().startsWith("<")) {
            return SendResult.failed(reply.problem("but not from " + service + ": is a login page in the way?"));
        }
        List<String> path = List.of(uri.getRawPath().split("/"));
        String signature = String.valueOf(uri.getRawQuery()).replaceFirst(".*\\bsig=([^&]*).*", "$1");
        return reply.result(Problems.quote(errorText, path.getLast(), signature));
    }
}
