package sensornet.internal.health;

import java.util.Locale;

/**
 * One thing that is wrong, or could be better. It reaches every host, so it holds no secret, and names a host where it means one.
 *
 * @param kind a fixed word for programs, such as {@code channel_failing}. It is no enum, since a later release may report further kinds
 * @param subject the sensor, host, channel or rule; empty for the whole group
 * @param text what is the case, without a full stop
 * @param remedy what to do, without a full stop
 */
public record Finding(String kind, Severity severity, String subject, String text, String remedy) {

    /** The worst comes first. */
    public enum Severity {
        /** An alarm is open. */
        ALARM,
        /** Something does not work, so that an excursion might not be recorded or told. */
        TROUBLE,
        /** Everything works, and could be safer. */
        ADVICE;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static Finding trouble(String kind, String subject, String text, String remedy) {
        return new Finding(kind, Severity.TROUBLE, subject, text, remedy);
    }

    public static Finding advice(String kind, String subject, String text, String remedy) {
        return new Finding(kind, Severity.ADVICE, subject, text, remedy);
    }

    /** Text and remedy in one line. */
    public String line() {
        return remedy.isEmpty() ? text : text + ": " + remedy;
    }
}
