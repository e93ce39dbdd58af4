package sensornet.findings;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import sensornet.base.Internal;
import sensornet.base.text.DurationText;
import sensornet.internal.health.Finding;

/** Names the clocks that disagree with most others. Members do not tell each other the time, so whoever asks them compares it. */
@Internal
public final class ClockFindings {
    /** More than a slow peer takes to answer. */
    public static final int TOLERATED_SECONDS = 60;

    /** What the clock of a host says now. */
    public record HostTime(String host, Instant time) {
    }

    private ClockFindings() {
    }

    /** @param here the time on the machine that asks */
    public static List<Finding> of(List<HostTime> peers, Instant here) {
        List<HostTime> all = new ArrayList<>(peers);
        if (peers.stream().allMatch(peer -> differ(peer.time(), here))) { // otherwise it may be one of them, and would count twice
            all.add(new HostTime("this machine", here));
        }
        all.sort(Comparator.comparing(HostTime::time));
        HostTime usual = all.get(all.size() / 2); // of two, the later: a clock without a battery falls behind
        return all.stream().filter(each -> differ(each.time(), usual.time())).map(each -> Finding.advice("clock_differs", each.host(),
                "The clock of " + each.host() + " is " + DurationText.words(Duration.between(each.time(), usual.time()).abs().toMillis())
                        + (each.time().isBefore(usual.time()) ? " behind" : " ahead of") + " that of " + usual.host(),
                "check both clocks with timedatectl")).toList();
    }

    private static boolean differ(Instant one, Instant other) {
        return Duration.between(one, other).abs().toSeconds() > TOLERATED_SECONDS;
    }
}
