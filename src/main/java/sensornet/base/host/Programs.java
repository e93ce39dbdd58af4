package sensornet.base.host;

import java.util.List;
import java.util.Set;
import sensornet.base.Internal;

/** How a peer starts the programs of its user. */
@Internal
public final class Programs {
    private static final String LAUNCH_MECHANISM = "jdk.lang.Process.launchMechanism";
    /** The passwords of the channels, and the means to speak to systemd in the peer's name. */
    private static final Set<String> WITHHELD = Set.of("PEER_NOTIFY", "PEER_PING", "NOTIFY_SOCKET", "WATCHDOG_USEC", "WATCHDOG_PID");

    private Programs() {
    }

    /**
     * Java usually starts programs through a helper in its own directory. An update replaces the helper by one that refuses the
     * running JVM. A fork needs none. Java reads the setting once: Java 17 when it starts its first program, and Java 21
     * already at the first {@code System.getenv}. So a program that embeds a peer should set it on its command line.
     */
    public static void surviveJavaUpdates() {
        if (System.getProperty("os.name", "").equals("Linux") && System.getProperty(LAUNCH_MECHANISM) == null) {
            System.setProperty(LAUNCH_MECHANISM, "FORK");
        }
    }

    /** With the peer's environment, except for its secrets, also those under a mistyped name. */
    public static ProcessBuilder builder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(name -> WITHHELD.contains(name) || name.startsWith("PEER_NOTI"));
        return builder;
    }
}
