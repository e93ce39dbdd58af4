package sensornet.monitor.findings;

import static sensornet.domain.health.Finding.TEST_COMMAND;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.client.AlarmStatus;
import sensornet.domain.health.Finding;
import sensornet.domain.health.FindingList;
import sensornet.monitor.notify.delivery.ChannelHealth;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.SendProblem;

/** Builds the findings about notification channels that are missing, failing or not configured on every host. */
public final class ChannelFindings {
    private ChannelFindings() {
    }

    public static List<Finding> of(List<ChannelHealth> channels, boolean hasRules) {
        List<Finding> found = new ArrayList<>();
        boolean reachesNobody = channels.stream().allMatch(channel -> isPing(channel) || isDown(channel));
        String consequence = reachesNobody ? ": alarms cannot reach you" : "";
        List<ChannelHealth> unreachable = channels.stream().filter(ChannelFindings::isUnreachable)
                .sorted(Comparator.comparing(ChannelFindings::isPing)).toList();
        if (!unreachable.isEmpty()) {
            found.add(ofUnreachable(unreachable, consequence));
        }
        channels.stream().filter(channel -> !unreachable.contains(channel) && !isSpareModem(channel, channels))
                .forEach(channel -> found.addAll(ofChannel(channel, reachesNobody && !isPing(channel))));
        found.addAll(ofMissingChannels("the group", hasRules, !channels.stream().allMatch(ChannelFindings::isPing),
                channels.stream().anyMatch(channel -> isPing(channel) || channel.darkMs() > 0)));
        return found;
    }

    /**
     * Returns whether this is a working SMS channel that only one host has, and that needs no second host. It needs none if another
     * channel, on several hosts and without a delay, would report that host's failure.
     */
    public static boolean isSpareModem(ChannelHealth channel, List<ChannelHealth> all) {
        boolean works = !isDown(channel) && channel.problem().isEmpty();
        boolean isBacked = all.stream().anyMatch(other -> !isPing(other) && other.afterMs() == 0 && other.hosts().size() > 1);
        return channel.kind().equals("text") && channel.hosts().size() == 1 && works && isBacked;
    }

    /**
     * Returns one finding for all servers that no host can reach. The text names only the first, so it is stable if later ones fail too.
     *
     * @param unreachable the unreachable channels, with ping channels last
     */
    private static Finding ofUnreachable(List<ChannelHealth> unreachable, String consequence) {
        ChannelHealth first = unreachable.get(0);
        if (isPing(first) && first.isBeingChecked()) {
            return beingChecked(first);
        }
        String text = "no host can reach " + server(first) + (isPing(first) ? "" : consequence);
        return Finding.trouble("channel_failing", first.name(), text, connectionAdvice(unreachable)).withCommand(TEST_COMMAND);
    }

    /**
     * Returns advice, not a trouble finding, while the hosts are still checking a channel. An Internet outage is detected one host and
     * channel at a time, so reporting each step as trouble would produce several headlines for one cause.
     */
    private static Finding beingChecked(ChannelHealth channel) {
        return Finding.advice("channel_checking", channel.name(), server(channel) + " has just failed to answer",
                "wait while the hosts check their channels, or try it with " + TEST_COMMAND).withCommand(TEST_COMMAND);
    }

    private static String connectionAdvice(List<ChannelHealth> channels) {
        String problems = channels.stream().map(channel -> "channel " + channel.name() + ": " + channel.problem())
                .collect(Collectors.joining("; "));
        return "check the server, the router and the Internet connection (" + problems + "), and then try it with " + TEST_COMMAND;
    }

    /** Returns one channel's findings. A host's failure is listed only if the finding for the whole channel does not cover it. */
    private static List<Finding> ofChannel(ChannelHealth channel, boolean reachesNobody) {
        List<Finding> found = new ArrayList<>(channel.finding().stream().toList());
        if (isDown(channel) && !channel.hosts().isEmpty()) {
            Finding whole = found.get(0);
            String text = reachesNobody ? "alarms cannot reach you, since nothing gets through to " + channel.receiver() : whole.text();
            return List.of(Finding.trouble(whole.kind(), whole.subject(), text, whole.remedy()).withCommand(whole.command()));
        }
        if (channel.isBeingChecked() && onlyLacksAnswers(channel)) {
            return List.of(beingChecked(channel));
        }
        if (isPing(channel) && onlyLacksAnswers(channel)) {
            String hosts = String.join(", ", channel.hosts().stream().filter(channel.faults()::containsKey).toList());
            return List.of(Finding.trouble("channel_unreachable", channel.name(), "not every host can reach " + server(channel),
                    "check the network of " + (hosts.isEmpty() ? "each host" : hosts) + ", and then try it with " + TEST_COMMAND)
                    .withCommand(TEST_COMMAND));
        }
        for (String host : channel.hosts()) {
            SendProblem fault = channel.faults().get(host);
            if (fault != null && !channel.problem().text().contains(fault.text())) {
                found.add(Finding.trouble("channel_unreachable", channel.name(),
                        "host " + host + " cannot reach channel " + channel.name() + " (" + fault + ")", "check the network of " + host
                        + ", compare the channel's address on all hosts, and then try it with " + TEST_COMMAND)
                        .withCommand(TEST_COMMAND)
                        .meaning("messages would not reach " + channel.receiver() + " if only " + host + " were running"));
            }
        }
        return found;
    }

    /** Returns whether the channel has failures, and all of them are unanswered requests rather than rejections. */
    private static boolean onlyLacksAnswers(ChannelHealth channel) {
        List<SendProblem> problems = Stream.concat(Stream.of(channel.problem()), channel.faults().values().stream())
                .filter(problem -> !problem.isEmpty()).toList();
        return !problems.isEmpty() && problems.stream().allMatch(SendProblem::isUnanswered);
    }

    private static boolean isDown(ChannelHealth channel) {
        return channel.faults().keySet().containsAll(channel.hosts());
    }

    private static boolean isUnreachable(ChannelHealth channel) {
        return !channel.hosts().isEmpty() && isDown(channel) && channel.faults().values().stream().allMatch(SendProblem::isUnanswered);
    }

    /** Returns a description such as "the ntfy server", since users would not recognize a channel name such as {@code ntfy-618df2}. */
    private static String server(ChannelHealth channel) {
        if (isPing(channel)) {
            return channel.receiver();
        }
        return "the " + channel.kind() + " server";
    }

    /**
     * Adds a finding for each channel that only some members have. Channels are configured per host, so a host that missed a change
     * notifies different phones. Ignores command, SMS and person channels, which the join line does not carry.
     */
    public static FindingList withDifferences(FindingList group, List<String> members, AlarmStatus alarms) {
        List<Finding> found = new ArrayList<>(group.all());
        for (AlarmStatus.Channel channel : alarms.channels()) {
            List<String> without = members.stream().filter(id -> !channel.hosts().contains(id) && !alarms.retired().contains(id)).toList();
            boolean isInJoinLine = !channel.isPerson() && !List.of("run", "text").contains(channel.kind());
            if (!without.isEmpty() && !channel.hosts().isEmpty() && isInJoinLine) {
                // Drop the advice to add the channel to more hosts, since the user may just have removed it from them.
                found.removeIf(each -> each.kind().equals(Finding.CHANNEL_ON_ONE_HOST) && each.subject().equals(channel.name()));
                found.add(ofDifference(channel, without));
            }
        }
        return new FindingList(found);
    }

    private static Finding ofDifference(AlarmStatus.Channel channel, List<String> without) {
        String name = channel.name();
        String text = "channel " + name + " is on " + String.join(", ", channel.hosts()) + ", but not on " + String.join(", ", without);
        String remedy = "run peer setup --join on the other hosts, with the join line of the host where you added or removed the channel";
        return Finding.advice(channel.hosts().size() == 1 ? Finding.CHANNEL_ON_ONE_HOST : Finding.CHANNELS_DIFFER, name, text, remedy)
                .meaning("not every host can send messages to " + ChannelSpec.spoken(name));
    }

    /**
     * Returns the findings for having no channel, and for having no notification when all hosts are down. Without rules, a missing channel
     * is only advice, because a group that only records needs none.
     */
    public static List<Finding> ofMissingChannels(String who, boolean hasRules, boolean hasChannel, boolean reportsTotalOutage) {
        List<Finding> found = new ArrayList<>();
        if (!hasChannel) {
            found.add(new Finding("no_channel", hasRules ? Finding.Severity.TROUBLE : Finding.Severity.ADVICE, "",
                    who + " has no channel, so nobody is notified of an alarm", "add one with peer setup"));
        }
        if (!reportsTotalOutage) {
            found.add(Finding.advice("no_dark", "", "you are not notified when all hosts are down, as in a power failure",
                    "add an ntfy channel with peer setup, and enable the power failure message (dark=45m in its URL)"));
        }
        return found;
    }

    private static boolean isPing(ChannelHealth channel) {
        return channel.kind().equals(ChannelSpec.Kind.PING.word());
    }
}
