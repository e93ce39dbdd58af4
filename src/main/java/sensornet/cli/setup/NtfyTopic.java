package sensornet.cli.setup;

import java.net.URI;
import java.util.List;
import sensornet.notify.channel.ChannelOption;
import sensornet.notify.delivery.ChannelSpec;

/** What a phone subscribes to. It has no login of ours. */
record NtfyTopic(URI address) {
    /** Those of a value of {@code --notify}; none for another service, or an empty text. */
    static List<NtfyTopic> in(String channel) {
        return channel.isEmpty() ? List.of() : ChannelOption.parse(channel).senders().stream()
                .filter(sender -> sender.kind() == ChannelSpec.Kind.NTFY).map(sender -> new NtfyTopic(URI.create(sender.destination())))
                .toList();
    }

    String name() {
        return address.getPath().substring(1);
    }

    String server() {
        return address.getScheme() + "://" + address.getRawAuthority();
    }

    /** Opens the Android app, which then subscribes. */
    String appLink() {
        return "ntfy://" + address.getRawAuthority() + address.getPath() + (address.getScheme().equals("http") ? "?secure=false" : "");
    }
}
