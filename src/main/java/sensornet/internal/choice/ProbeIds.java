package sensornet.internal.choice;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import sensornet.base.Internal;
import sensornet.logbook.LogbookEvent;
import sensornet.payload.Ids;

/** Which probe has which id, by the claims in the logbook. Hosts that hold the same claims give the same answers. */
public final class ProbeIds {
    /** That of a 1-Wire device. Other addresses name a socket, and are the same on every host. */
    private static final Pattern SERIAL = Pattern.compile("\\p{XDigit}{2}-\\p{XDigit}{12}");

    private final List<ProbeClaim> claims;
    private final Map<String, ProbeClaim> bySerial = new HashMap<>();

    /** @param events the newest of each key; for {@link #succession}, the earlier ones too */
    public ProbeIds(Collection<LogbookEvent> events) {
        claims = events.stream().flatMap(event -> ProbeClaim.of(event).stream()).sorted(ProbeClaim.RANK).toList();
        Set<String> given = new HashSet<>();
        for (ProbeClaim claim : claims) {
            if (claim.mistakenUntil() == 0 && !bySerial.containsKey(claim.serial()) && given.add(claim.id().toLowerCase(Locale.ROOT))) {
                bySerial.put(claim.serial(), claim);
            }
        }
    }

    public static boolean isSerial(String text) {
        return SERIAL.matcher(text).matches();
    }

    /** For a device whose place in the list gives an id that {@link #isTaken}. */
    public static String spareId(String begin, String end) {
        return begin.substring(0, Math.min(begin.length(), Ids.MAX_LENGTH - end.length() - 1)) + '-' + end;
    }

    /** Also those that do not hold. */
    public List<ProbeClaim> claims() {
        return claims;
    }

    /** The claim that holds for that probe. */
    public Optional<ProbeClaim> ofProbe(String serial) {
        return Optional.ofNullable(bySerial.get(serial));
    }

    /** The claim that holds for that id. */
    public Optional<ProbeClaim> ofId(String id) {
        return bySerial.values().stream().filter(claim -> claim.has(id)).findAny();
    }

    /**
     * The probes that had that id one after the other, each with the time at which it took over.
     * That needs all events of the logbook, and not only the newest of each key.
     */
    @Internal
    public List<ProbeClaim> succession(String id) {
        List<ProbeClaim> own = claims.stream().filter(claim -> claim.has(id)).toList();
        Set<Long> skipped = own.stream().filter(claim -> claim.mistakenUntil() != 0).map(ProbeClaim::since)
                .collect(Collectors.toCollection(HashSet::new));
        // A claim is written again when its probe moves to another host, and keeps its time.
        return own.stream().filter(claim -> skipped.add(claim.since()))
                .sorted(Comparator.comparingLong(ProbeClaim::generation).thenComparingLong(ProbeClaim::since)).toList();
    }

    /** Whether a probe has that id or had it. Its name, limits and calibration then belong to that probe's freezer. */
    public boolean isTaken(String id) {
        return claims.stream().anyMatch(claim -> claim.has(id));
    }

    /** Whether the id was another probe's when the claim was made, and its host did not know. */
    boolean isMistake(ProbeClaim claim) {
        return ofId(claim.id()).filter(owner -> !owner.serial().equals(claim.serial())
                && (owner.generation() <= claim.generation() || (!claim.isSure() && owner.since() < claim.since()))).isPresent();
    }

    long nextGeneration(String id, String serial) {
        return claims.stream().filter(claim -> claim.has(id) || claim.serial().equals(serial))
                .mapToLong(claim -> claim.generation() + 1).max().orElse(0);
    }
}
