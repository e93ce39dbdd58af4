package sensornet.cli;

import sensornet.base.Internal;

/** The examples in help texts begin with {@code java -jar peer.jar}. Whoever has the package types {@code peer} instead. */
@Internal
public final class CommandWord {
    private CommandWord() {
    }

    /** In the way in which this program was started. The script {@code peer} sets the property. */
    public static String asTyped(String help) {
        return Boolean.getBoolean("sensornet.script") ? asPeer(help) : help;
    }

    public static String asPeer(String help) {
        return help.replaceAll("java -jar (target/)?peer(-bridges)?\\.jar ", "peer ");
    }
}
