package sensornet.alarm;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.feed.Arrival;
import sensornet.feed.CommittedReading;
import sensornet.feed.SensorClock;

/** Follows the readings of the sensors that rules name. Every member does, so that each can take over at once. */
final class Tracker {
    /** Bounds memory when many rules meet many bad sensors. */
    static final int MAX_STREAKS = 50_000;
    private static final long TROUBLE_MS = Spans.HOUR;
    private static final WatchedSensor UNWATCHED = new WatchedSensor("", "");

    private final Lookback lookback;
    private final SensorNames names;
    private final Map<String, WatchedSensor> byId = new HashMap<>();
    /** How far behind the clocks of sensors are, where they are wrong. */
    private final Map<String, Long> clockErrors = new HashMap<>();
    /** Of unwatched sensors too: the files do not say it, and a rule that is added later must not blame another host. */
    private final Map<String, String> origins = new HashMap<>();
    /** The ids whose newest reading is {@link Arrival.Kind#BACKLOG}. */
    private final Set<String> backlogs = new HashSet<>();
    /** By the places of their rules in {@link #rules}. */
    private final Map<BitSet, List<RuleSet>> sharedSets = new HashMap<>();
    private Map<String, WatchedSensor> byName = new LinkedHashMap<>();
    private List<Rule> rules = List.of();
    private long namesVersion;
    private int streaks;
    private String trouble;
    private long troubleEnds = Now.LONG_AGO;
    /** Rows from the files count as having arrived then: only after a start may newer ones be just behind them. */
    private long started = Now.LONG_AGO;

    Tracker(Lookback lookback) {
        this.lookback = lookback;
        this.names = lookback.names();
    }

    /** Makes these the rules. Running timers go on; what is new is looked up in the record. */
    void watch(List<Rule> all, Now now) {
        started = started == Now.LONG_AGO ? now.steady() : started;
        List<Rule> next = all.stream().filter(rule -> !rule.isAboutHosts()).toList();
        long version = names.version();
        if (next.equals(rules) && version == namesVersion) {
            return;
        }
        List<String> ids = new ArrayList<>(next.isEmpty() ? List.of() : orElse(lookback::sensors, List::<String>of, now));
        byName.values().forEach(sensor -> ids.add(sensor.id));
        Map<String, WatchedSensor> before = byName;
        rules = next;
        namesVersion = version;
        byName = new LinkedHashMap<>();
        byId.clear();
        sharedSets.clear();
        streaks = 0;
        for (String id : ids) {
            resolve(id, before.get(names.name(id)), Long.MAX_VALUE, now);
        }
    }

    /** A file that cannot be read must not keep new readings, or other sensors, from ringing. */
    private <T> T orElse(Supplier<T> fromRecord, Supplier<T> without, Now now) {
        try {
            return fromRecord.get();
        } catch (UncheckedIOException e) {
            trouble = "the record cannot be read (" + e.getCause() + "), so the timers of rules begin again: run verify";
            troubleEnds = now.steady() + TROUBLE_MS;
            return without.get();
        }
    }

    /** Null unless reading the record has failed lately. */
    String trouble(Now now) {
        return now.steady() < troubleEnds ? trouble : null;
    }

    Streak replay(WatchedSensor sensor, Track track, Rule rule, long alarmFrom, Now now) {
        return orElse(() -> lookback.streak(sensor.id, rule, track.newest, alarmFrom), () -> {
            Streak streak = new Streak(rule);
            streak.take(track.newest);
            return streak;
        }, now);
    }

    /** @param upTo the record is read up to this number */
    private WatchedSensor resolve(String id, WatchedSensor before, long upTo, Now now) {
        String name = names.name(id);
        WatchedSensor sensor = byName.get(name);
        if (sensor == null) {
            BitSet own = new BitSet();
            for (int i = 0; i < rules.size(); i++) {
                own.set(i, names.selects(rules.get(i).subject(), id));
            }
            // If an id has left the sensor, its values and timers go with it, and those of the others are read from the record.
            boolean goesOn = before != null && names.ids(id).containsAll(before.ids);
            sensor = own.isEmpty() ? UNWATCHED : goesOn ? before : new WatchedSensor(name, id);
            if (sensor != UNWATCHED) {
                sensor.ids = names.ids(id);
                equip(sensor, sharedSets.computeIfAbsent(own, this::byQuantity), upTo, now);
                sensor.origin = origins.getOrDefault(sensor.id, sensor.origin);
                byName.put(name, sensor);
            }
        }
        byId.put(id, sensor);
        return sensor;
    }

    private List<RuleSet> byQuantity(BitSet chosen) {
        return chosen.stream().mapToObj(rules::get)
                .collect(Collectors.groupingBy(Rule::quantity, LinkedHashMap::new, Collectors.toList())).values().stream()
                .map(RuleSet::of).toList();
    }

    private void equip(WatchedSensor sensor, List<RuleSet> sets, long upTo, Now now) {
        List<Track> tracks = new ArrayList<>(sets.size());
        List<Track> fresh = new ArrayList<>();
        for (RuleSet set : sets) {
            Track track = sensor.track(set.quantity());
            if (track == null) {
                track = new Track(set);
                fresh.add(track);
            }
            track.rules = set;
            track.streaks.removeIf(streak -> !set.onValues().contains(streak.rule));
            streaks += track.streaks.size();
            tracks.add(track);
        }
        if (!fresh.isEmpty() && upTo > 0) {
            fill(sensor, fresh, sensor.tracks.isEmpty() ? upTo : sensor.sequence, now);
        }
        sensor.tracks = tracks;
        for (Track track : tracks) {
            for (Rule rule : track.rules.onValues()) {
                if (track.newest != null && streaks < MAX_STREAKS && track.needsStreak(rule)) {
                    add(track, replay(sensor, track, rule, Long.MAX_VALUE, now));
                }
            }
        }
    }

    private void fill(WatchedSensor sensor, List<Track> tracks, long upTo, Now now) {
        List<CommittedReading> rows = names.ids(sensor.id).stream()
                .map(id -> orElse(() -> lookback.recent(id, now), List::<CommittedReading>of, now)).filter(some -> !some.isEmpty())
                .max(Comparator.comparingLong(some -> some.get(some.size() - 1).sequence())).orElse(List.of());
        for (CommittedReading row : rows) {
            if (row.sequence() > upTo) {
                continue;
            }
            long time = row.millis();
            long heard = Math.min(now.wall(), time + clockErrors.getOrDefault(row.sensor(), 0L));
            sensor.id = row.sensor();
            sensor.sequence = Math.max(sensor.sequence, row.sequence());
            for (Track track : tracks) {
                double value = lookback.value(row, track.rules.quantity());
                if (!Double.isNaN(value)) {
                    track.interval.take(time, 0);
                    track.newest = new Sample(row.sequence(), time, value, now.toSteady(heard), started,
                            now.wall() - heard <= SensorClock.PUNCTUAL_MS);
                }
            }
        }
    }

    /** @return the earliest steady time at which this reading can lead to a decision */
    long take(CommittedReading reading, Arrival arrival, Now now) {
        long time = reading.millis();
        noteClock(reading.sensor(), time, arrival);
        noteBacklog(reading.sensor(), arrival);
        if (!reading.origin().isEmpty() && (origins.size() < MAX_STREAKS || origins.containsKey(reading.sensor()))) {
            origins.put(reading.sensor(), reading.origin());
        }
        if (rules.isEmpty()) {
            return Long.MAX_VALUE;
        }
        WatchedSensor sensor = byId.get(reading.sensor());
        if (sensor == null) {
            sensor = resolve(reading.sensor(), null, 0, now);
        }
        if (sensor == UNWATCHED) {
            return Long.MAX_VALUE;
        }
        if (!reading.origin().isEmpty()) {
            sensor.origin = reading.origin();
        }
        if (reading.sequence() <= sensor.sequence && reading.sensor().equals(sensor.id)) {
            return Long.MAX_VALUE;
        }
        long heard = now.toSteady(arrival.heard());
        if (!reading.sensor().equals(sensor.id)) {
            if (sensor.tracks.stream().anyMatch(track -> track.newest != null && track.newest.heard() > heard)) {
                return Long.MAX_VALUE; // a backlog of an id that the sensor had before
            }
            sensor.id = reading.sensor();
        }
        sensor.sequence = reading.sequence();
        long next = Long.MAX_VALUE;
        for (Track track : sensor.tracks) {
            if (reading.origin().isEmpty()) { // the feed has skipped ahead in a flood
                track.streaks.forEach(Streak::skipped);
            }
            double value = lookback.value(reading, track.rules.quantity());
            if (!Double.isNaN(value)) {
                next = Math.min(next, take(track, new Sample(reading.sequence(), time == CommittedReading.NO_TIME ? arrival.heard() : time,
                        value, heard, now.steady(), arrival.kind() == Arrival.Kind.LIVE)));
            }
        }
        return next;
    }

    /** The files have only the sensor's own times. Without this, a rule that is added later would take a slow clock for a silence. */
    private void noteClock(String id, long time, Arrival arrival) {
        if (time != CommittedReading.NO_TIME && Math.abs(arrival.heard() - time) > SensorClock.PUNCTUAL_MS) {
            if (clockErrors.size() < MAX_STREAKS) {
                clockErrors.put(id, arrival.heard() - time);
            }
        } else if (!clockErrors.isEmpty()) {
            clockErrors.remove(id);
        }
    }

    private void noteBacklog(String id, Arrival arrival) {
        if (arrival.kind() == Arrival.Kind.BACKLOG && backlogs.size() < MAX_STREAKS) {
            backlogs.add(id);
        } else if (arrival.kind() != Arrival.Kind.BACKLOG && !backlogs.isEmpty()) {
            backlogs.remove(id);
        }
    }

    /** Whether its newest reading is the last row of an old file or a merge. */
    boolean endsInBacklog(WatchedSensor sensor) {
        return backlogs.contains(sensor.id);
    }

    private long take(Track track, Sample sample) {
        track.interval.take(sample.time(), track.newest != null && track.newest.isLive() && sample.isLive()
                ? sample.heard() - track.newest.heard() : 0);
        track.newest = sample;
        long next = track.isAwaited ? sample.arrived() : sample.heard() + track.rules.leastSilenceMs();
        track.isAwaited = false;
        if (!track.rules.isCalm(sample.value())) {
            for (Rule rule : track.rules.onValues()) {
                if (streaks < MAX_STREAKS && track.needsStreak(rule)) {
                    add(track, new Streak(rule));
                }
            }
        }
        for (int i = 0; i < track.streaks.size(); i++) {
            Streak streak = track.streaks.get(i);
            streak.take(sample);
            next = Math.min(next, streak.nextDecision());
        }
        tidy(track);
        return next;
    }

    private void add(Track track, Streak streak) {
        track.streaks.add(streak);
        streaks++;
    }

    void tidy(Track track) {
        if (!track.streaks.isEmpty()) {
            streaks -= track.streaks.size();
            track.streaks.removeIf(Streak::isIdle);
            streaks += track.streaks.size();
        }
    }

    /** The streak for an open alarm. If this member did not see the alarm begin, it reads what has happened since. */
    Streak streakOf(Alarm alarm, WatchedSensor sensor, Track track, Rule rule, Now now) {
        Streak streak = track.streak(rule);
        if (streak == null || !streak.covers(alarm.evidence().from())) {
            Streak replayed = replay(sensor, track, rule, alarm.evidence().from(), now);
            streaks -= track.streaks.remove(streak) ? 1 : 0;
            add(track, replayed);
            return replayed;
        }
        return streak;
    }

    /** A merge gives the readings after that number new ones. */
    void rewoundTo(long sequence) {
        byName.values().forEach(sensor -> sensor.sequence = Math.min(sensor.sequence, sequence));
    }

    Collection<WatchedSensor> sensors() {
        return byName.values();
    }

    /** Null if no rule names it, or it has no readings. */
    WatchedSensor sensor(String id) {
        return byName.get(names.name(id));
    }

    /** By the text of a rule, how many sensors it watches that give its quantity. */
    Map<String, Integer> counts() {
        Map<RuleSet, Integer> users = new IdentityHashMap<>();
        byName.values().forEach(sensor -> sensor.tracks.forEach(track -> users.merge(track.rules, track.newest == null ? 0 : 1,
                Integer::sum)));
        Map<String, Integer> counts = new HashMap<>();
        users.forEach((set, n) -> Stream.concat(set.onValues().stream(), set.onSilence().stream())
                .forEach(rule -> counts.merge(rule.text(), n, Integer::sum)));
        return counts;
    }

    boolean isFull() {
        return streaks >= MAX_STREAKS;
    }
}
