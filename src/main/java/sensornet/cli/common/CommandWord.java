package sensornet.cli.common;

/** Replaces {@code java -jar peer.jar} in help examples with {@code peer}, the command that the package installs. */
public final class CommandWord {
    private CommandWord() {
    }

    /** Applies {@link #asPeer} if the program was started by the {@code peer} script, which sets the system property. */
    public static String asTyped(String help) {
        return Boolean.getBoolean("sensornet.script") ? asPeer(help) : help;
    }

    public static String asPeer(String help) {
        return help.replaceAll("java -jar (target/)?peer(-bridges)?\\.jar ", "peer ");
    }
}
