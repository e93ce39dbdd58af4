package sensornet.internal.health;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import sensornet.base.Internal;

/**
 * One thing that is wrong, or could be better. It reaches every host, so it holds no secret, and names a host where it means one.
 *
 * @param kind a fixed word for programs, such as {@code channel_failing}. It is no enum, since a later release may report further kinds
 * @param subject the sensor, host, channel or rule; empty for the whole group
 * @param text what it means for the owner's sensors, without a full stop. Its first sentence names no id, option or column
 * @param remedy what to do, perhaps after the technical cause; without a full stop
 * @param maintenance the maintenance windows that fully explain the finding. Views for people show those instead
 * @param candidates for a doubt about which field is meant, the columns that a rule can name to settle it; otherwise empty
 * @param command the command that the remedy names, if the dashboard needs it to choose a button; otherwise empty. The dashboard may put
 *     the button's name in its place. {@link HostReports} does not carry it
 */
public record Finding(String kind, Severity severity, String subject, String text, String remedy, @Internal List<Maintenance> maintenance,
                      @Internal List<String> candidates, @Internal String command) {
    @Internal
    public static final String TEST_COMMAND = "peer alarm test";
    // The kinds that more than one class names.
    public static final String CHANNELS_DIFFER = "channels_differ";
    public static final String CHANNEL_ON_ONE_HOST = "channel_on_one_host";
    public static final String BUTTONS_REFUSED = "buttons_refused";
    public static final String DARK_LOCAL = "dark_local";
    public static final String HOST_MISSING = "host_missing";
    public static final String PAST_LIMIT = "past_limit";
    public static final String QUIET = "sensor_quiet";
    public static final String SNOOZED = "snoozed";
    public static final String UNNAMED = "bluetooth_unnamed";
    public static final String UNWATCHED = "no_rule";

    /** The worst comes first. */
    public enum Severity {
        /** An alarm is open. */
        ALARM,
        /** Something does not work, so that an excursion might not be recorded or told. */
        TROUBLE,
        /** Everything works, and could be safer. */
        ADVICE;

        /** A word of a later release counts as trouble: in doubt, tell. */
        public static Severity of(String word) {
            return Stream.of(values()).filter(each -> each.word().equals(word)).findAny().orElse(TROUBLE);
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Internal
    public Finding {
    }

    public Finding(String kind, Severity severity, String subject, String text, String remedy) {
        this(kind, severity, subject, text, remedy, List.of(), List.of());
    }

    @Internal
    public Finding(String kind, Severity severity, String subject, String text, String remedy, List<Maintenance> maintenance,
                   List<String> candidates) {
        this(kind, severity, subject, text, remedy, maintenance, candidates, "");
    }

    public static Finding trouble(String kind, String subject, String text, String remedy) {
        return new Finding(kind, Severity.TROUBLE, subject, text, remedy);
    }

    public static Finding advice(String kind, String subject, String text, String remedy) {
        return new Finding(kind, Severity.ADVICE, subject, text, remedy);
    }

    /** Both the group's membership and the alarms notice it. In the same words, it is listed once. */
    public static Finding hostMissing(String host) {
        return trouble(HOST_MISSING, host, "host " + host + " is missing", "start it, or run peer retire " + host);
    }

    /** Puts the owner's words first. The present text, which only an admin understands, then begins the remedy. */
    @Internal
    public Finding meaning(String plain) {
        return new Finding(kind, severity, subject, plain, remedy.isEmpty() ? text : text + "; " + remedy,
                maintenance, candidates, command);
    }

    @Internal
    public Finding explainedBy(List<Maintenance> windows) {
        return new Finding(kind, severity, subject, text, remedy, windows, candidates, command);
    }

    @Internal
    public Finding withCandidates(List<String> columns) {
        return new Finding(kind, severity, subject, text, remedy, maintenance, columns, command);
    }

    @Internal
    public Finding withCommand(String named) {
        return new Finding(kind, severity, subject, text, remedy, maintenance, candidates, named);
    }

    /** Text and remedy in one line. */
    public String line() {
        return remedy.isEmpty() ? text : text + ": " + remedy;
    }
}
