package sensornet.domain.health;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * An open alarm, a problem or a recommendation. Findings reach every host, so they must contain no secrets, and must name the host that
 * they refer to.
 *
 * @param kind a stable identifier, such as {@code channel_failing}. It is not an enum, because later releases may report new kinds
 * @param subject the sensor, host, channel or rule; empty for the whole group
 * @param text the effect on the user's sensors, without a final full stop. Its first sentence names no id, option or column
 * @param remedy what to do, optionally preceded by the technical cause; without a final full stop
 * @param maintenance the maintenance windows that fully explain the finding. User-facing views show the windows instead
 * @param candidates if it is unclear which field to monitor, the columns that a rule can name to resolve that; otherwise empty
 * @param command the command that the remedy names, if the dashboard needs it to choose a button; otherwise empty. The dashboard may
 *     replace it with the button's name. {@link HostReports} does not transmit it
 */
public record Finding(String kind, Severity severity, String subject, String text, String remedy, List<Maintenance> maintenance,
                      List<String> candidates, String command) {
    public static final String TEST_COMMAND = "peer alarm test";
    // These finding kinds are used by more than one class.
    public static final String CHANNELS_DIFFER = "channels_differ";
    public static final String CHANNEL_ON_ONE_HOST = "channel_on_one_host";
    public static final String BUTTONS_REFUSED = "buttons_refused";
    public static final String BUTTONS_LOCAL = "buttons_local";
    public static final String DARK_LOCAL = "dark_local";
    public static final String HOST_MISSING = "host_missing";
    public static final String PAST_LIMIT = "past_limit";
    public static final String QUIET = "sensor_quiet";
    public static final String SNOOZED = "snoozed";
    public static final String UNNAMED = "bluetooth_unnamed";
    public static final String UNWATCHED = "no_rule";

    /** How serious a finding is, from most to least severe. */
    public enum Severity {
        /** An alarm is open. */
        ALARM,
        /** Something is not working, so an excursion might not be recorded or reported. */
        TROUBLE,
        /** A recommendation: everything works, but the setup could be safer. */
        ADVICE;

        /** Parses a severity. An unknown one, as from a later release, becomes {@link #TROUBLE} so that it is not overlooked. */
        public static Severity of(String word) {
            return Stream.of(values()).filter(each -> each.word().equals(word)).findAny().orElse(TROUBLE);
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Finding(String kind, Severity severity, String subject, String text, String remedy) {
        this(kind, severity, subject, text, remedy, List.of(), List.of(), "");
    }

    public static Finding trouble(String kind, String subject, String text, String remedy) {
        return new Finding(kind, Severity.TROUBLE, subject, text, remedy);
    }

    public static Finding advice(String kind, String subject, String text, String remedy) {
        return new Finding(kind, Severity.ADVICE, subject, text, remedy);
    }

    /** The membership check and the alarm engine both use this finding. Identical wording ensures that the host is listed only once. */
    public static Finding hostMissing(String host) {
        return trouble(HOST_MISSING, host, "host " + host + " is missing", "start it, or run peer retire " + host);
    }

    /** Returns a copy with a plain-language text. The current, technical text moves to the start of the remedy. */
    public Finding meaning(String plain) {
        return new Finding(kind, severity, subject, plain, remedy.isEmpty() ? text : text + "; " + remedy,
                maintenance, candidates, command);
    }

    public Finding explainedBy(List<Maintenance> windows) {
        return new Finding(kind, severity, subject, text, remedy, windows, candidates, command);
    }

    public Finding withCandidates(List<String> columns) {
        return new Finding(kind, severity, subject, text, remedy, maintenance, columns, command);
    }

    public Finding withCommand(String named) {
        return new Finding(kind, severity, subject, text, remedy, maintenance, candidates, named);
    }

    public String line() {
        return remedy.isEmpty() ? text : text + ": " + remedy;
    }
}
