package sensornet.monitor.findings;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import sensornet.base.text.DurationText;
import sensornet.domain.health.Finding;

/** Reports hosts whose clocks differ from the median. The caller collects the times, since the protocol does not share them. */
public final class ClockFindings {
    /** The largest clock difference that is not reported. It exceeds a slow peer's response time. */
    public static final int TOLERATED_SECONDS = 60;

    /** A host's current wall-clock time. */
    public record HostTime(String host, Instant time) {
    }

    private ClockFindings() {
    }

    /** @param here the current time on the machine that queried the peers */
    public static List<Finding> of(List<HostTime> peers, Instant here) {
        List<HostTime> all = new ArrayList<>(peers);
        // If this machine agrees with a peer, it may be that peer, and must not count twice.
        if (peers.stream().allMatch(peer -> differ(peer.time(), here))) {
            all.add(new HostTime("this machine", here));
        }
        all.sort(Comparator.comparing(HostTime::time));
        HostTime median = all.get(all.size() / 2); // Of two middle clocks, trust the later: a clock without a battery falls behind.
        return all.stream().filter(each -> differ(each.time(), median.time())).map(each -> Finding.advice("clock_differs", each.host(),
                "The clock of " + each.host() + " is " + DurationText.words(Duration.between(each.time(), median.time()).abs().toMillis())
                        + (each.time().isBefore(median.time()) ? " behind" : " ahead of") + " that of " + median.host(),
                "check both clocks with timedatectl")).toList();
    }

    private static boolean differ(Instant one, Instant other) {
        return Duration.between(one, other).abs().toSeconds() > TOLERATED_SECONDS;
    }
}
