package sensornet.findings;

import java.util.ArrayList;
import java.util.List;
import sensornet.base.Internal;
import sensornet.internal.health.Finding;
import sensornet.notify.ChannelHealth;
import sensornet.notify.delivery.ChannelSpec;

/** What keeps the group's messages from reaching somebody. */
@Internal
public final class ChannelFindings {
    private ChannelFindings() {
    }

    public static List<Finding> of(List<ChannelHealth> channels, boolean hasRules) {
        List<Finding> found = new ArrayList<>();
        channels.forEach(channel -> channel.finding().ifPresent(found::add));
        found.addAll(ofLack("the group", hasRules, !channels.stream().allMatch(ChannelFindings::isPing),
                channels.stream().anyMatch(channel -> isPing(channel) || channel.darkMs() > 0)));
        return found;
    }

    /** A group without rules only records, and needs no channel. */
    public static List<Finding> ofLack(String who, boolean hasRules, boolean hasChannel, boolean tellsOfDarkness) {
        List<Finding> found = new ArrayList<>();
        if (!hasChannel) {
            found.add(new Finding("no_channel", hasRules ? Finding.Severity.TROUBLE : Finding.Severity.ADVICE, "",
                    who + " has no channel, so nobody is told of an alarm", "add one with peer setup"));
        }
        if (!tellsOfDarkness) {
            found.add(Finding.advice("no_dark", "", "nothing tells you when all hosts are dead, as in a power cut",
                    "add an ntfy channel with peer setup, and agree to the message for a power cut (dark=45m in its URL)"));
        }
        return found;
    }

    private static boolean isPing(ChannelHealth channel) {
        return channel.kind().equals(ChannelSpec.Kind.PING.word());
    }
}
