package sensornet.http;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sensornet.alarm.AlarmBoard;
import sensornet.alarm.AlarmDesk;
import sensornet.alarm.AlarmRecords;
import sensornet.alarm.Coverage;
import sensornet.alarm.Now;
import sensornet.alarm.PresentState;
import sensornet.alarm.ProbeRole;
import sensornet.alarm.Rule;
import sensornet.alarm.RuleException;
import sensornet.alarm.RuleTrial;
import sensornet.base.Internal;
import sensornet.internal.quantity.TemperatureScale;
import sensornet.internal.rules.RuleSuggestion;
import sensornet.notify.ChannelHealth;
import sensornet.notify.Receipt;
import sensornet.notify.Told;

/** A running peer's alarms, as {@link AlarmRoutes} needs them. Any thread; each call may block for a bounded time. */
public interface AlarmService {
    /** Something that a person wants changed. */
    @FunctionalInterface
    interface Request {
        AlarmDesk.Accepted put(AlarmDesk desk, Now now) throws RuleException;
    }

    AlarmBoard board();

    List<ChannelHealth> channels();

    /** For each of these sensor ids, the rules that name it; without any, for all that are watched. */
    Map<String, List<Rule>> limits(List<String> sensors);

    /**
     * The last {@code most} alarms, the oldest first.
     *
     * @param sensor an id; null for all alarms
     */
    List<AlarmRecords.PastAlarm> history(String sensor, int most);

    /** @param from milliseconds since 1970 */
    RuleTrial.Result trial(Rule rule, long from) throws RuleException;

    /**
     * Returns the answer for people when every member has the change on disk.
     *
     * @throws ChangeRefused it is refused, or not confirmed
     */
    String change(String author, Request request) throws IOException;

    /** Sends a message through every channel, and says what has become of it. */
    List<Receipt> test(String author) throws IOException;

    /** @param to the only channels that get it, with commas between them; empty for all */
    default List<Receipt> test(String author, String to) throws IOException {
        return test(author);
    }

    /** In which the group shows temperatures. */
    default TemperatureScale scale() {
        return TemperatureScale.C;
    }

    /** @param sensor an id, a name or a pattern */
    default List<RuleSuggestion> suggest(String sensor, TemperatureScale scale) throws RuleException {
        throw new RuleException("this peer cannot suggest rules: try another peer");
    }

    /** Returns what is monitored now, or nothing if the alarm thread is stalled. */
    @Internal
    default Optional<Coverage> coverage() {
        return Optional.empty();
    }

    /** By the id of each open alarm that has a message. */
    @Internal
    default Map<String, List<Told>> told() {
        return Map.of();
    }

    /** By name, of the watched sensors; empty while this host cannot judge. */
    @Internal
    default Map<String, PresentState> states() {
        return Map.of();
    }

    /** By id, of the watched probes; empty while this host cannot judge. */
    @Internal
    default Map<String, ProbeRole> roles() {
        return Map.of();
    }

    /** The milliseconds of a pause that is a gap, as of a minute ago; 0 if that sensor is not watched. It does not block. */
    default long silenceLimit(String id) {
        return 0;
    }
}
