package sensornet.monitor.findings;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import sensornet.client.PeerStatus;
import sensornet.domain.choice.ProbeFamily;
import sensornet.domain.choice.ProbeIds;
import sensornet.domain.health.Finding;
import sensornet.domain.health.SilentSensor;
import sensornet.model.Member;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.status.Snapshot;
import sensornet.monitor.status.StatusSource;
import sensornet.replication.logbook.Roster;
import sensornet.sensor.program.BluetoothRadio;

/** Builds the findings about the group's membership and about the state of individual members. */
public final class MemberFindings {
    public static final String ALONE = "one_host";
    public static final String CATCHING_UP = "catching_up";
    public static final String DEAF = "bluetooth_deaf";

    private MemberFindings() {
    }

    /**
     * Returns the findings about the current membership view. They are the same on all members that have caught up.
     *
     * @param joinAdvice advice on connecting this host to others, shown if it is alone
     */
    public static List<Finding> ofView(Snapshot state, Roster roster, String joinAdvice) {
        String self = state.self().id();
        if (!state.isInView()) {
            return List.of(notRecording(self, state.notReady()));
        }
        List<Finding> found = new ArrayList<>();
        List<Member> members = state.view().members();
        if (!state.view().quorate()) {
            found.add(members.size() < state.quorum() ? tooFewHosts(members.size(), state.quorum()) : tooFewHistories(state.quorum()));
        }
        if (!roster.caughtUp()) {
            found.add(Finding.trouble(CATCHING_UP, self, "the host does not have all of the group's rules and alarms yet",
                    "if this persists, see the logs of the hosts").meaning(self + " may not show all problems yet"));
        }
        if (members.size() == 1) {
            found.add(Finding.advice(ALONE, self, self + " is alone in its group, so nothing monitors your sensors if it fails",
                    joinAdvice));
        }
        return found;
    }

    private static Finding tooFewHosts(int members, int quorum) {
        return Finding.trouble("below_quorum", "", "the group does not accept readings: below --quorum " + quorum + ": " + members
                + " peers", "start the other hosts, or repair the network between them")
                .meaning("new readings are not recorded, since too few hosts are connected");
    }

    private static Finding tooFewHistories(int quorum) {
        return Finding.trouble("below_quorum", "", "a host with a new or cleared disk does not count towards --quorum " + quorum,
                "start another host that has the history. If there is none, stop all hosts, run them with --quorum 1 until peer status"
                        + " shows the same sequence number for each, and then restart them with --quorum " + quorum)
                .meaning("new readings are not recorded, since too few of the connected hosts have the history");
    }

    /** Returns findings that other members may not know: this host is unreachable, a sensor has no value yet, or a host is missing. */
    public static List<Finding> ofSelf(String self, StatusSource.Troubles state, Catalog names) {
        List<Finding> found = new ArrayList<>();
        if (state.unreachable() != null) {
            found.add(unreachable(self, state.unreachable()));
        }
        // Omit the reason: it may quote a program's output that contains a password, and findings are stored and sent to phones.
        state.silent().stream().filter(sensor -> !names.isHidden(sensor.id()))
                .forEach(sensor -> found.add(valueless(self, sensor, null, names::name)));
        // Report missing hosts too, because a member that joined after they left does not know about them.
        state.missing().forEach(host -> found.add(Finding.hostMissing(host)));
        return found;
    }

    /** Returns the problems in a {@code /status} response that make {@code peer status} exit with 3. Does not include missing hosts. */
    public static List<Finding> ofStatus(PeerStatus status) {
        String id = status.peer().id();
        List<Finding> found = new ArrayList<>();
        if (!status.peer().notReady().isEmpty()) {
            found.add(status.view().records() ? unreachable(id, status.peer().notReady()) : notRecording(id, status.peer().notReady()));
        }
        found.addAll(withReasons(status));
        status.warnings().forEach(warning -> found.add(Finding.trouble("host_warning", id, id + ": " + warning, "")));
        return found;
    }

    /** Returns a finding for each of the peer's sensors without a value since startup, with the reason that the group's list omits. */
    public static List<Finding> withReasons(PeerStatus status) {
        return withReasons(status, id -> id);
    }

    /** @param names maps a sensor id to its display name */
    public static List<Finding> withReasons(PeerStatus status, UnaryOperator<String> names) {
        return status.valueless().stream().map(sensor -> valueless(status.peer().id(), sensor, sensor.reason(), names)).toList();
    }

    /** @param versions the text of {@code --version} by host, such as "peer 0.16.0 (commit 56f4b944)"; the commit does not count */
    public static List<Finding> ofVersions(Map<String, String> versions) {
        Map<String, String> hosts = new TreeMap<>();
        versions.forEach((host, version) -> hosts.merge(version.replaceAll("^peer | \\(.*", ""), host, (a, b) -> a + ", " + b));
        String list = hosts.entrySet().stream().map(each -> each.getKey() + " on " + each.getValue()).collect(Collectors.joining("; "));
        return hosts.size() < 2 ? List.of() : List.of(Finding.advice("releases_differ", "",
                "the hosts run different releases (" + list + ")", "upgrade the older hosts"));
    }

    public static Finding oldRelease(String host) {
        return Finding.trouble("old_release", host, host + " runs a release before 0.14.0", "upgrade " + host + " and any other such host")
                .meaning(host + " is too old for this group, so its readings and alarms may be missing here");
    }

    public static Finding cannotJoin(String host, String leader) {
        return Finding.trouble("cannot_join", leader, host + " cannot copy the history of " + leader,
                "check whether the network between them drops large packets, as a VPN with a wrong MTU does")
                .meaning(leader + " is in a separate group, so its readings and alarms are missing here");
    }

    public static Finding cannotEvaluate(String host, String why, String remedy) {
        return Finding.trouble("cannot_judge", host, why, remedy).meaning(host + " may miss an alarm");
    }

    private static Finding notRecording(String host, String why) {
        return Finding.trouble("not_recording", host, "the host does not accept readings: " + why, "if this persists, see its log")
                .meaning(host + " is not recording readings");
    }

    private static Finding unreachable(String host, String why) {
        // The cause comes last, because it may end with a command to copy.
        return Finding.trouble("host_unreachable", host, host + " cannot be reached by other hosts, so they may lack its readings",
                "check its cable or Wi-Fi, or choose its network with peer setup. Cause: " + why);
    }

    public static Finding deaf(String host, String source, String remedy) {
        return Finding.trouble(DEAF, source, host + " cannot hear Bluetooth thermometers", remedy);
    }

    public static Finding hearsNoThermometer(String host) {
        return Finding.advice("bluetooth_quiet", host, host + " no longer hears any Bluetooth thermometer, while another host does",
                "restart " + host + ", since its Bluetooth adapter may be stuck. If you moved the thermometers out of range,"
                        + " a restart also clears this finding");
    }

    /** @param shownReason the failure to quote, or null to quote none */
    private static Finding valueless(String host, SilentSensor sensor, String shownReason, UnaryOperator<String> names) {
        if (sensor.source().equals(BluetoothRadio.SOURCE)) {
            return deaf(host, sensor.id(), shownReason == null ? "sudo peer doctor on " + host + " says why" : shownReason);
        }
        String name = names.apply(sensor.id());
        String cause = "host " + host + " reads this sensor from " + sensor.source() + (shownReason == null ? "" : ": " + shownReason);
        return Finding.trouble("no_value", sensor.id(), cause, valuelessRemedy(host, sensor))
                .meaning(sensor.hasHistory() ? "a probe of " + name + " has given no value since its host started"
                        : "sensor " + name + " has never reported a value, so it is not monitored");
    }

    private static String valuelessRemedy(String host, SilentSensor sensor) {
        if (sensor.isTooCold()) {
            return "the probe is too cold, since " + ProbeFamily.RANGE_TEXT + ": use a thermocouple";
        }
        boolean mayBuffer = sensor.source().equals("follow") && sensor.reason() == null;
        String buffering = mayBuffer ? "the program may be buffering its output, so make it flush each line. Otherwise " : "";
        boolean isProbe = ProbeIds.isSerial(sensor.source().replaceFirst("^hwmon:", ""));
        String replacing = isProbe ? "if you have wired a new probe, press Replace on its tile on the dashboard. Otherwise " : "";
        return buffering + replacing + "check the device and the log of " + host
                + "; list the attached sensors with peer sensors, and choose which to read with peer setup";
    }
}
