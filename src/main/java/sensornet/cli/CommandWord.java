package sensornet.cli;

import sensornet.base.Internal;

/** Replaces {@code java -jar peer.jar} in help examples with {@code peer}, the command that the package installs. */
@Internal
public final class CommandWord {
    private CommandWord() {
    }

    /** Adapts the help text to the way the program was started. The {@code peer} script sets the system property. */
    public static String asTyped(String help) {
        return Boolean.getBoolean("sensornet.script") ? asPeer(help) : help;
    }

    public static String asPeer(String help) {
        return help.replaceAll("java -jar (target/)?peer(-bridges)?\\.jar ", "peer ");
    }
}
