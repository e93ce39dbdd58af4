package sensornet.cli.setup;

import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import sensornet.base.text.DurationText;
import sensornet.cli.common.Opt;

/** Offers {@code --ping}. If the Internet connection fails, only an external service can notify the user within minutes. */
final class SetupPing {
    /** The grace time to recommend for the ping service. It covers a restart, or a takeover by another host after a failure. */
    private static final long GRACE_MS = 3 * 60_000;
    private static final String KEEP = "keep";

    private SetupPing() {
    }

    static void ask(HostOptions options, Prompter prompter) throws IOException {
        prompter.say("\nTo be notified within five minutes when the power or the Internet fails, let the hosts ping an external service,"
                + "\nwhich notifies you when the pings stop. Create a check at healthchecks.io, or on a server of your own.");
        try {
            prompter.ask("Ping URL, or none", options.has(Opt.PING) ? KEEP : "none", answer -> options.attempt(() -> {
                options.set(Opt.PING, switch (answer) {
                    case KEEP -> options.all(Opt.PING);
                    case "none" -> List.of();
                    default -> List.of(answer);
                });
                return answer;
            }));
        } catch (EOFException e) {
            prompter.say(""); // A script written for release 0.5.0 has no answer for this last question.
        }
    }

    /** Recommends {@code --ping}, or explains how to set the check's period at the ping service, whose default is a whole day. */
    static void advise(HostOptions before, HostOptions options, Prompter prompter) {
        if (!options.has(Opt.PING)) {
            prompter.say("To be notified within five minutes when the power or the Internet fails, create a check at a service such as"
                    + " healthchecks.io:\n  sudo peer setup --ping URL");
        } else if (Stream.of(Opt.PING, Opt.PING_INTERVAL).anyMatch(opt -> !before.all(opt).equals(options.all(opt)))) {
            long period = Math.max(60_000, DurationText.parse(options.get(Opt.PING_INTERVAL, Opt.PING_INTERVAL.byDefault)).toMillis());
            prompter.say("At the ping service, set the check's period to " + DurationText.words(period) + " and its grace time to "
                    + DurationText.words(GRACE_MS) + ". It then notifies you " + DurationText.words(period + GRACE_MS)
                    + " after the last ping.");
            prompter.say("In the ntfy integration of healthchecks.io, set 'Priority for \"down\" events' to 'Max priority', or it wakes"
                    + " nobody.\nUptime Kuma has no grace time: set its heartbeat interval to " + (period + GRACE_MS) / 1_000 + " s.");
        }
    }
}
