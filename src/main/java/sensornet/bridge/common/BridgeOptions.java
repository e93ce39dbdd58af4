package sensornet.bridge.common;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import sensornet.cli.common.PathText;
import sensornet.cli.common.PeerOptions;
import sensornet.cli.common.UsageException;

/** What the commands of all bridges have in common. */
public final class BridgeOptions {
    /** The last line of the help of each bridge. */
    public static final String EXIT_CODES =
            "Exit codes: 0 all sent (--once), 1 rejected by the broker, or no broker or peer answers (--once), 2 bad usage,"
            + " 3 readings expired unsent (--once).";

    private BridgeOptions() {
    }

    public static OptionSpec option(String name, String label, String description) {
        return OptionSpec.builder(name).type(String.class).paramLabel(label).description(description).build();
    }

    public static OptionSpec flag(String name, String description) {
        return OptionSpec.builder(name).description(description).build();
    }

    /** Adds the options that every bridge has. */
    public static void addTo(CommandSpec spec) {
        spec.addOption(flag("--once", "Exit after sending the readings recorded so far, or at the first failure."));
        spec.addOption(flag("--dry-run", "Print the messages for all readings without connecting to a broker."));
        BridgeMetrics.addTo(spec);
        PeerOptions.addTo(spec);
    }

    /** The file that an option names; null if it is not given. */
    public static Path path(ParseResult line, String option) throws UsageException {
        String text = line.matchedOptionValue(option, null);
        return text == null ? null : PathText.of(option + " " + text, text);
    }

    /** A name for this bridge: for people, and with a part that makes it the only one. */
    public static String name() {
        String host;
        try {
            host = InetAddress.getLocalHost().getHostName();
        } catch (IOException e) {
            host = "bridge";
        }
        return host + "-" + Integer.toString(ThreadLocalRandom.current().nextInt(1 << 30), 36);
    }
}
