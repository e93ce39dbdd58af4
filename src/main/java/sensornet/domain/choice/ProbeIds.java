package sensornet.domain.choice;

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
import sensornet.model.payload.Ids;
import sensornet.replication.logbook.LogbookEvent;

/** Resolves the logbook's claims to decide which probe has which id. Hosts with the same claims get the same result. */
public final class ProbeIds {
    /** A 1-Wire serial number. Other device addresses only identify a connector, and are not unique across hosts. */
    private static final Pattern SERIAL = Pattern.compile("\\p{XDigit}{2}-\\p{XDigit}{12}");

    private final List<ProbeClaim> claims;
    private final Map<String, ProbeClaim> bySerial = new HashMap<>();

    /** @param events the newest claim event of each key; {@link #succession} also needs the earlier events */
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

    /** Returns a fallback id for a device whose default id {@link #isTaken}, shortening {@code prefix} if necessary. */
    public static String spareId(String prefix, String suffix) {
        return prefix.substring(0, Math.min(prefix.length(), Ids.MAX_LENGTH - suffix.length() - 1)) + '-' + suffix;
    }

    /** Returns all claims, including overruled ones, strongest first. */
    public List<ProbeClaim> claims() {
        return claims;
    }

    /** Returns the winning claim for the probe, if any. */
    public Optional<ProbeClaim> ofProbe(String serial) {
        return Optional.ofNullable(bySerial.get(serial));
    }

    /** Returns the winning claim for the id, if any. */
    public Optional<ProbeClaim> ofId(String id) {
        return bySerial.values().stream().filter(claim -> claim.hasId(id)).findAny();
    }

    /**
     * Returns the claims of the probes that have had this id, in the order in which they took it over. This instance must have been built
     * from all claim events, not only the newest of each key.
     */
    public List<ProbeClaim> succession(String id) {
        List<ProbeClaim> own = claims.stream().filter(claim -> claim.hasId(id)).toList();
        Set<Long> skipped = own.stream().filter(claim -> claim.mistakenUntil() != 0).map(ProbeClaim::since)
                .collect(Collectors.toCollection(HashSet::new));
        // A claim is rewritten with the same time when its probe moves to another host, so keep one claim per time.
        return own.stream().filter(claim -> skipped.add(claim.since()))
                .sorted(Comparator.comparingLong(ProbeClaim::generation).thenComparingLong(ProbeClaim::since)).toList();
    }

    /** Whether any probe has or had this id. If so, the id's name, limits and calibration must not pass to an unrelated probe. */
    public boolean isTaken(String id) {
        return claims.stream().anyMatch(claim -> claim.hasId(id));
    }

    /** Whether the claiming host was unaware that the id already belonged to another probe. */
    boolean isMistake(ProbeClaim claim) {
        return ofId(claim.id()).filter(owner -> !owner.serial().equals(claim.serial())
                && (owner.generation() <= claim.generation() || (!claim.isSure() && owner.since() < claim.since()))).isPresent();
    }

    long nextGeneration(String id, String serial) {
        return claims.stream().filter(claim -> claim.hasId(id) || claim.serial().equals(serial))
                .mapToLong(claim -> claim.generation() + 1).max().orElse(0);
    }
}
