package sensornet.sensor.shared;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import sensornet.base.BoundedMap;
import sensornet.domain.choice.BluetoothIds;
import sensornet.sensor.shared.Declaration.Claim;
import sensornet.sensor.shared.Declaration.State;

/**
 * Tracks which shared sensors this host receives. Silence alone does not show a failure, since a door may stay shut for days. A sensor
 * counts as lost when this host misses messages that other hosts record. The boolean result of an update says whether the claims may have
 * changed. Times are steady milliseconds. Not thread-safe.
 */
public final class OwnClaims {
    /** The consecutive misses that mark a sensor or source as lost. At 30 % message loss, their chance is one in two million. */
    static final int MISSES = 12;
    static final long FORGET_MS = 7 * 86_400_000L;
    private static final int MAX_SENSORS = 1_000;
    /** The placeholder source for sensors restored from before a restart. A message from any source counts for it. */
    private static final String ANY = "";
    /** The longest average interval of a Bluetooth thermometer in good range. It reports each minute, so this allows 20 % loss. */
    private static final long IN_RANGE_MS = 75_000;
    /** The number of silent intervals before Bluetooth counts as failed. The scan script needs this time to restart the adapter. */
    private static final int SILENT_INTERVALS = 10;
    private static final int AVERAGED_INTERVALS = 16;
    /** Caps each gap in the average interval. Without a cap, one adapter hang would look like a weak signal and hide the next hang. */
    private static final long MAX_GAP_MS = 300_000;

    private static final class Heard {
        String source = ANY;
        String options;
        long messages;
        int missed;
        long anywhereAt;
        long hereAt = Long.MIN_VALUE;
        /** The moving average of the time between two messages that this host has heard. */
        long intervalMs;
    }

    private final Map<String, Heard> heard = BoundedMap.of(MAX_SENSORS);
    /** For each source, the number of other hosts' rows that it has missed since it last received a message. */
    private final Map<String, Integer> missedBySource = new HashMap<>();
    private final Map<String, Long> hereAtBySource = new HashMap<>();
    private final Map<String, List<Claim>> polled = new TreeMap<>();

    /** Restores this host's claims from before a restart, so that a receiver that does not come back is detected. */
    public void resume(Declaration before, long now) {
        for (Claim claim : before.claims()) {
            if (!claim.polled() && !heard.containsKey(claim.sensor())) {
                Heard sensor = new Heard();
                sensor.options = claim.options();
                sensor.missed = claim.state() == State.OK ? 0 : MISSES;
                sensor.anywhereAt = now;
                heard.put(claim.sensor(), sensor);
                missedBySource.putIfAbsent(ANY, claim.state() == State.DOWN ? MISSES : 0);
            }
        }
    }

    public boolean knows(String sensor) {
        return heard.containsKey(sensor);
    }

    public boolean heard(String source, String id, String options, long now) {
        Heard known = heard.remove(id); // Reinserting it below makes the map evict the sensor that has been silent longest.
        Heard sensor = known == null ? new Heard() : known;
        boolean isAsClaimed = known != null && state(sensor) == State.OK && options.equals(sensor.options);
        boolean receiverComesBack = isDown(source) || isDown(ANY);
        sensor.source = source;
        sensor.options = options;
        if (sensor.messages > 0) {
            long gapMs = Math.min(now - sensor.hereAt, MAX_GAP_MS);
            sensor.intervalMs += (gapMs - sensor.intervalMs) / Math.min(sensor.messages, AVERAGED_INTERVALS);
        }
        sensor.messages++;
        sensor.missed = 0;
        sensor.anywhereAt = now;
        sensor.hereAt = now;
        heard.put(id, sensor);
        hereAtBySource.put(source, now);
        hereAtBySource.put(ANY, now);
        missedBySource.put(source, 0);
        missedBySource.put(ANY, 0);
        return !isAsClaimed || receiverComesBack;
    }

    /**
     * Notes that another host has just received the sensor. Rows are held before they are committed, so a burst's rows can arrive after
     * this host has received the whole burst. A row therefore counts as missed only if this host received nothing during the longest hold
     * time.
     *
     * @param receivers the number of hosts that receive shared sources
     */
    public boolean heardElsewhere(String id, int receivers, long now) {
        Heard sensor = heard.get(id);
        if (sensor == null) {
            return false;
        }
        State before = state(sensor);
        long earliest = now - (receivers + 1) * HeldCopies.STEP_MS;
        // Missing a frequent sender that is out of reach does not show that the receiver is broken. Bluetooth is checked separately.
        boolean canShowFailure = before == State.OK && !BluetoothIds.isThermometer(id);
        if (canShowFailure && hereAtBySource.getOrDefault(sensor.source, Long.MIN_VALUE) < earliest) {
            missedBySource.merge(sensor.source, 1, Integer::sum);
        }
        if (sensor.hereAt < earliest) {
            sensor.missed = Math.min(MISSES, sensor.missed + 1);
        }
        sensor.anywhereAt = now;
        return state(sensor) != before;
    }

    /** Returns the Bluetooth thermometers that were in good range and still reach another host, while their local source is silent. */
    public List<String> unheardThermometers(long now) {
        return heard.keySet().stream().filter(BluetoothIds::isThermometer).filter(id -> showsAdapterFailure(heard.get(id), now)).toList();
    }

    private boolean showsAdapterFailure(Heard sensor, long now) {
        boolean wasInRange = sensor.messages > 2 && sensor.intervalMs <= IN_RANGE_MS;
        long timeoutMs = SILENT_INTERVALS * sensor.intervalMs;
        boolean isStillHeard = now - sensor.anywhereAt < timeoutMs;
        return wasInRange && isStillHeard && sensor.anywhereAt - hereAtBySource.get(sensor.source) >= timeoutMs;
    }

    /** @param options the checksum of the options of each sensor that the poll returned, by sensor id */
    public boolean polled(String source, Map<String, String> options, State state) {
        List<Claim> claims = new TreeMap<>(options).entrySet().stream().limit(Declaration.MAX_CLAIMS)
                .map(sensor -> new Claim(sensor.getKey(), true, state, sensor.getValue())).toList();
        return !claims.equals(polled.put(source, claims));
    }

    /** Returns the polled sensors, then the received ones by falling message count, so that sensors of passing cars come last. */
    public List<Claim> claims(long now) {
        heard.values().removeIf(sensor -> now - sensor.anywhereAt > FORGET_MS);
        List<Claim> claims = new ArrayList<>();
        polled.values().forEach(claims::addAll);
        heard.entrySet().stream().sorted(Comparator.comparingLong(sensor -> -sensor.getValue().messages))
                .forEach(sensor -> claims.add(new Claim(sensor.getKey(), false, state(sensor.getValue()), sensor.getValue().options)));
        return claims;
    }

    private State state(Heard sensor) {
        if (isDown(sensor.source)) {
            return State.DOWN;
        }
        return sensor.missed >= MISSES ? State.FAINT : State.OK;
    }

    private boolean isDown(String source) {
        return missedBySource.getOrDefault(source, 0) >= MISSES;
    }
}
