package sensornet.findings;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import sensornet.base.Internal;
import sensornet.catalog.Catalog;
import sensornet.internal.calibration.Calibration;
import sensornet.internal.choice.ProbeClaim;
import sensornet.internal.choice.ProbeIds;
import sensornet.internal.health.Finding;
import sensornet.logbook.Logbook;
import sensornet.query.SensorTable;

/** What only a person can settle after probes were replaced or mixed up. */
@Internal
public final class ProbeFindings {
    /** Long enough for a daily summary. */
    private static final Duration MISTAKE_SHOWN = Duration.ofHours(25);
    /** The first reading is older than its claim by the time that the host has waited for a logbook. */
    private static final Duration FIRST_WAIT = Duration.ofSeconds(20);

    private ProbeFindings() {
    }

    /** @param isWatched whether a rule selects that id */
    public static List<Finding> of(Logbook logbook, List<SensorTable.Last> sensors, Catalog names, Predicate<String> isWatched,
            Instant now) {
        ProbeIds probes = new ProbeIds(logbook.all(ProbeClaim.KIND));
        // A sensor with one reading has no usual interval, and so would never count as quiet.
        Set<String> speaking = sensors.stream().filter(sensor -> sensor.pace().usualMillis() >= 0 && sensor.quietSince(now) == null)
                .map(SensorTable.Last::id).collect(Collectors.toSet());
        List<ProbeClaim> holding = probes.claims().stream()
                .filter(claim -> probes.ofProbe(claim.serial()).filter(claim::equals).isPresent() && !names.isHidden(claim.id())).toList();
        List<ProbeClaim> missed = holding.stream()
                .filter(claim -> names.ids(claim.id()).stream().noneMatch(speaking::contains) && isWatched.test(claim.id())).toList();
        List<Finding> found = new ArrayList<>();
        for (ProbeClaim claim : holding) {
            if (logbook.get(Calibration.KIND, claim.id()).filter(event -> event.id().toString().equals(claim.inherited())).isPresent()) {
                found.add(Finding.trouble("probe_calibration", names.name(claim.id()), names.name(claim.id()) + " has the new probe "
                        + claim.serial() + ", but the calibration of the old one",
                        "calibrate it, or run peer calibrate " + claim.id() + " --undo"));
            }
            String older = missed.stream().filter(old -> old.host().equals(claim.host()) && old.since() < claim.since())
                    .map(old -> '"' + names.name(old.id()) + '"').distinct().collect(Collectors.joining(" or "));
            if (!older.isEmpty() && speaking.contains(claim.id()) && !isWatched.test(claim.id())) {
                found.add(Finding.trouble("probe_unwatched", names.name(claim.id()), "no rule watches the new probe " + claim.id() + " on "
                        + claim.host() + ", which may replace " + older,
                        "if it does, run peer name " + claim.id() + ' ' + older + "; otherwise give it a rule, or hide it"));
            }
        }
        probes.claims().stream().filter(claim -> claim.mistakenUntil() > now.minus(MISTAKE_SHOWN).toEpochMilli())
                .forEach(claim -> found.add(mistake(claim, names.name(claim.id()))));
        return found;
    }

    private static Finding mistake(ProbeClaim claim, String name) {
        return Finding.trouble("probe_mistaken", name, "before " + claim.host() + " had found its group, it recorded the probe "
                + claim.serial() + " as " + name, "leave that out with peer note " + claim.id() + " 'another probe' --exclude --from "
                + Instant.ofEpochMilli(claim.since()).minus(FIRST_WAIT).truncatedTo(ChronoUnit.SECONDS)
                + " --to " + Instant.ofEpochMilli(claim.mistakenUntil()).truncatedTo(ChronoUnit.SECONDS));
    }
}
