package sensornet.monitor.notify.delivery;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import sensornet.domain.health.Finding;

/**
 * The status of one notification channel, for the dashboard and the {@code status} command. It contains no secrets.
 *
 * @param name the configured name; {@code anna#2} for a name's second destination, or an id such as {@code ntfy-1a2b3c} if unnamed
 * @param kind the service, such as ntfy, mail, slack, webhook, run or ping
 * @param afterMs the escalation delay, or 0 if there is none
 * @param hosts the members of the current view that have the channel
 * @param waiting the number of messages that are due but not sent yet
 * @param problem why the channel or one of its background tasks is failing, or empty
 * @param broken whether the service refuses or demands a pause of ten minutes or more, or no running host has the channel
 * @param darkMs the channel's {@code dark=} delay, or 0 if there is none
 * @param faults the error of each host that cannot send on this channel
 * @param isBeingChecked whether the channel has only just begun to fail, and neither a test nor a waiting message depends on it
 * @param person the person's name if the channel belongs to a person in the logbook; empty for {@code --notify} and {@code --ping}
 */
public record ChannelHealth(String name, String kind, long afterMs, List<String> hosts, int waiting, SendProblem problem, boolean broken,
        long darkMs, Map<String, SendProblem> faults, boolean isBeingChecked, boolean hasButtons, String person) {
    public ChannelHealth {
        hosts = List.copyOf(hosts);
        faults = Map.copyOf(faults);
    }

    /** Returns a one-line warning about the channel, or "" if there is nothing to report. */
    public String warning() {
        return cause().map(found -> hosts.isEmpty() || problem.isEmpty() ? found.line() : found.text()).orElse("");
    }

    public Optional<Finding> finding() {
        return cause().map(found -> found.meaning(meaning()));
    }

    /** Returns a user-facing name for the channel's recipient. */
    public String receiver() {
        if (kind.equals("ping")) {
            return "the service that detects power failures";
        }
        return person.isEmpty() ? ChannelSpec.spoken(name) : person;
    }

    private String meaning() {
        String lack = receiver() + (kind.equals("ping") ? " gets no pings" : " gets no alarms");
        if (faults.keySet().containsAll(hosts)) {
            return lack;
        }
        if (problem.isEmpty()) {
            return lack + " if " + hosts.get(0) + " fails";
        }
        return switch (problem.task()) {
            case SendProblem.LISTENING -> "buttons such as Acknowledge may not work for " + receiver();
            case SendProblem.DARK -> "you may not be notified of a power failure";
            default -> "messages may not reach " + receiver();
        };
    }

    private Optional<Finding> cause() {
        String what = "channel " + name;
        if (hosts.isEmpty()) {
            return Optional.of(Finding.trouble("channel_gone", name, "no running host has " + what,
                    person.isEmpty() ? "add its --" + option() + " option to more hosts" : missingBaseAdvice(person)));
        }
        if (!problem.isEmpty()) {
            return Optional.of(Finding.trouble("channel_failing", name, what + " " + howItFails() + ": " + problem, remedy())
                    .withCommand(person.isEmpty() ? Finding.TEST_COMMAND : ""));
        }
        // A person's channel derives from the owner's, which already gets this advice.
        boolean needsNoAdvice = hosts.size() > 1 || !person.isEmpty();
        return needsNoAdvice ? Optional.empty() : Optional.of(Finding.advice(Finding.CHANNEL_ON_ONE_HOST, name,
                "only " + hosts.get(0) + " has " + what, "add its --" + option() + " option to a second host"));
    }

    private String remedy() {
        String usual = person.isEmpty() ? "check the service and its --" + option() + " option, and then try it with peer alarm test"
                : "check the ntfy server, and then try it with peer person test " + person;
        // A buffering proxy forwards messages, but holds back the stream of button taps, because that response never ends.
        boolean lacksStream = problem.task().equals(SendProblem.LISTENING) && problem.reason() == SendProblem.Reason.TIMEOUT;
        return lacksStream ? "if ntfy is behind nginx, set proxy_buffering off there; otherwise " + usual : usual;
    }

    /** Returns the advice for when no running host has the ntfy channel from which the person's topic is derived. */
    public static String missingBaseAdvice(String person) {
        return "start a host that has the owner's ntfy channel. A new QR code is needed only if the owner's topic was replaced:"
                + " in that case, press 'New code' on the dashboard, or run peer person set " + person + " --new-code";
    }

    private String howItFails() {
        if (broken) {
            return "is broken";
        }
        return waiting > 0 ? "is failing and will be retried" : "failed on the last attempt";
    }

    private String option() {
        return kind.equals("ping") ? "ping" : "notify";
    }
}
