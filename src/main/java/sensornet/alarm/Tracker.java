package sensornet.alarm;

import java.io.UncheckedIOException;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import sensornet.feed.Arrival;
import sensornet.feed.CommittedReading;
import sensornet.feed.SensorClock;
import sensornet.internal.series.Rhythm;

/** Follows the readings of the sensors that rules name. Every member does, so that each can take over at once. */
final class Tracker {
    /** Bounds memory when many rules meet many bad sensors. */
    static final int MAX_JUDGES = 50_000;

    private static final int MAX_ARRIVALS = 20_000;
    /** So many rows are read to learn silence limits: in one step, of all sensors together, and of each at least. */
    private static final long LEARNED_A_STEP = Rhythm.MOST_ROWS;
    private static final long ALL_LEARNED = 2_000_000;
    private static final long LEAST_LEARNED = 1_000;
    private static final long TROUBLE_MS = Spans.HOUR;
    /** How far back rows are looked for that the feed has skipped, if their times are not known. */
    private static final long SKIPPED_MS = 31 * Spans.DAY;

    private final Lookback lookback;
    private final SensorNames names;
    private final AlarmBook book;
    /** Of unwatched sensors too, for a rule that is added later. */
    private final Map<String, Arrivals> arrivals = new HashMap<>();
    private final Set<String> unwatched = new HashSet<>();
    /** By the places of their rules in {@link #rules}. */
    private final Map<BitSet, List<RuleSet>> sharedSets = new HashMap<>();
    private final Map<String, WatchedSensor> byName = new LinkedHashMap<>();
    private Map<String, WatchedId> byId = new LinkedHashMap<>();
    /** The tracks that were filled with less than a week of their rows, and the mean time between those. */
    private final Map<Track, Long> unlearned = new LinkedHashMap<>();
    private List<Rule> rules = List.of();
    private long namesVersion;
    private int judges;
    private String trouble;
    private long troubleEnds = Now.LONG_AGO;
    /** Rows from the files count as having arrived then: only after a start may newer ones be just behind them. */
    private long started = Now.LONG_AGO;

    Tracker(Lookback lookback, AlarmBook book) {
        this.lookback = lookback;
        this.names = lookback.names();
        this.book = book;
    }

    /** Takes over the logbook's rules and the present names. Running timers go on; what is new is looked up in the record. */
    void refresh(Now now) {
        started = started == Now.LONG_AGO ? now.steady() : started;
        List<Rule> next = book.ruleList().stream().filter(rule -> !rule.isAboutHosts()).toList();
        long version = names.version();
        if (!next.equals(rules) || version != namesVersion) {
            namesVersion = version;
            watch(next, now);
        }
        book.memos.keys().stream().map(byId::get).filter(Objects::nonNull).forEach(id -> id.recall(book.memos.get(id.id)));
        learn(now);
    }

    /** Reads the last week of some tracks, so that neither a start nor a new rule forgets their routine gaps. */
    private void learn(Now now) {
        long each = Math.max(LEAST_LEARNED, Math.min(LEARNED_A_STEP, ALL_LEARNED / Math.max(1, byId.size())));
        Iterator<Map.Entry<Track, Long>> waiting = unlearned.entrySet().iterator();
        for (long rows = 0; rows < LEARNED_A_STEP && waiting.hasNext(); waiting.remove()) {
            Map.Entry<Track, Long> next = waiting.next();
            Track track = next.getKey();
            long span = Math.min(Rhythm.MEMORY_MS + Spans.DAY, each * next.getValue());
            if (track.newest != null && span > 0 && byId.get(track.owner.id) == track.owner) {
                track.rhythm = orElse(() -> lookback.rhythm(track, span), () -> track.rhythm, now);
                rows += span / next.getValue();
            }
        }
    }

    /** Whether another {@link #refresh} has more to read. */
    boolean isLearning() {
        return !unlearned.isEmpty();
    }

    private void watch(List<Rule> next, Now now) {
        Set<String> ids = new TreeSet<>(next.isEmpty() ? List.of() : recorded(now));
        ids.addAll(byId.keySet());
        ids.addAll(book.memos.keys());
        Map<String, WatchedId> before = byId;
        Set<String> unwatchedBefore = Set.copyOf(unwatched);
        Set<Rule> older = Set.copyOf(rules);
        rules = next;
        byId = new LinkedHashMap<>();
        byName.clear();
        unwatched.clear();
        sharedSets.clear();
        judges = 0;
        for (String id : ids) {
            WatchedId known = before.get(id);
            WatchedSensor was = known == null ? null : known.sensor;
            WatchedId watched = resolve(id, known);
            if (watched != null) {
                equip(watched, known == null ? Long.MAX_VALUE : known.sequence, Lookback.depth(ids.size()), now);
                watched.foundAfter = known == null ? watched.heard : watched.foundAfter;
                watched.turns = was != null && names.ids(id).size() < was.ids.size() ? 0 : watched.turns;
                if (watched.sensor.rules().filter(older::contains)
                        .anyMatch(rule -> was == null ? unwatchedBefore.contains(id) : was.rules().noneMatch(rule::equals))) {
                    watched.renamedAfter = watched.heard;
                }
            }
        }
    }

    /** The ids in the record. */
    List<String> recorded(Now now) {
        return orElse(lookback::sensors, List::of, now);
    }

    /** A file that cannot be read must not keep new readings, or other sensors, from ringing. */
    <T> T orElse(Supplier<T> fromRecord, Supplier<T> without, Now now) {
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

    /** Null if no rule names it. */
    private WatchedId resolve(String id, WatchedId known) {
        String name = names.name(id);
        if (!byName.containsKey(name)) {
            BitSet own = new BitSet();
            for (int i = 0; i < rules.size(); i++) {
                own.set(i, names.selects(rules.get(i).subject(), id));
            }
            if (own.isEmpty()) {
                unwatched.add(id);
                return null;
            }
            byName.put(name, new WatchedSensor(name,
                    sharedSets.computeIfAbsent(own, chosen -> RuleSet.byQuantity(chosen.stream().mapToObj(rules::get)))));
        }
        WatchedId watched = known != null ? known : new WatchedId(id, arrivals(id));
        watched.sensor = byName.get(name);
        watched.sensor.ids.add(watched);
        watched.recall(book.memos.get(id));
        byId.put(id, watched);
        return watched;
    }

    Arrivals arrivals(String id) {
        Arrivals known = arrivals.get(id);
        if (known == null) {
            known = new Arrivals();
            if (arrivals.size() < MAX_ARRIVALS) {
                arrivals.put(id, known);
            }
        }
        return known;
    }

    /** @param upTo the record is read up to this number */
    private void equip(WatchedId id, long upTo, int depth, Now now) {
        List<Track> known = List.copyOf(id.tracks);
        id.cover(List.of(), names);
        List<CommittedReading> rows = known.containsAll(id.tracks) ? List.of()
                : orElse(() -> lookback.lately(id.id, depth, now), List::<CommittedReading>of, now);
        if (!rows.isEmpty()) {
            id.cover(rows.stream().flatMap(row -> names.quantities(row).stream()).collect(Collectors.toSet()), names);
        }
        for (Track track : id.tracks) {
            track.judges.removeIf(judge -> !track.rules.onValues().contains(judge.rule));
            judges += track.judges.size();
            if (!known.contains(track)) {
                fill(track, rows.stream().filter(row -> row.sequence() <= upTo).toList(), now);
            }
            for (Rule rule : track.newest == null ? List.<Rule>of() : track.rules.onValues()) {
                boolean wasBadLately = track.doubts.due() != Long.MAX_VALUE
                        && track.doubts.to() > track.newest.time() - BadShare.WINDOWS * rule.forMs();
                if (!isFull() && (track.needsJudge(rule, track.newest.value()) || wasBadLately && track.judge(rule) == null)) {
                    put(track, replay(track, rule, Long.MAX_VALUE, now));
                }
            }
        }
    }

    /** All hosts may have died before they had judged the last rows, so each bad one is in doubt. */
    private void fill(Track track, List<CommittedReading> rows, Now now) {
        WatchedId id = track.owner;
        List<CommittedReading> measured = rows.stream().filter(lookback::isMeasured).toList();
        for (CommittedReading row : measured) {
            long time = row.millis();
            long heard = Math.min(now.wall(), time + id.arrivals.clockError);
            double value = track.state.next(time, lookback.value(row, track.rules.quantity(), track.column));
            id.sequence = Math.max(id.sequence, row.sequence());
            id.heard = Math.max(id.heard, now.toSteady(heard));
            track.note(new Sample(row.sequence(), time, value, now.toSteady(heard), started,
                    now.wall() - heard <= SensorClock.PUNCTUAL_MS));
            if (!Double.isNaN(value) && !track.rules.isCalm(value)) {
                track.doubts.add(time, time, now.steady(), Sample.SETTLE_MS);
            }
        }
        if (!measured.isEmpty()) {
            CommittedReading last = measured.get(measured.size() - 1);
            id.repeats.take(last, last.millis());
            if (rows.size() >= Lookback.LEAST_DEPTH && last.millis() - measured.get(0).millis() < Rhythm.MEMORY_MS) {
                unlearned.put(track, (last.millis() - measured.get(0).millis()) / measured.size());
            }
        }
        track.isImportedOnly = measured.isEmpty() && rows.stream()
                .anyMatch(row -> !Double.isNaN(lookback.value(row, track.rules.quantity(), track.column)));
        if (measured.isEmpty() && id.memo != null) { // its rows have expired, or lie behind an import
            track.note(new Sample(0, id.memo.event().timeMs(), Double.NaN, now.steady(), started, false));
        }
    }

    /**
     * @param isCatchingUp whether the reading may have waited on another host, so that its arrival is no sign of life
     * @return the earliest steady time at which this reading can lead to a decision
     */
    long take(CommittedReading reading, Arrival arrival, boolean isCatchingUp, Now now) {
        long millis = reading.millis();
        long time = millis == CommittedReading.NO_TIME ? arrival.heard() : millis;
        WatchedId id = byId.get(reading.sensor());
        if (id == null && !rules.isEmpty() && !unwatched.contains(reading.sensor())) {
            id = resolve(reading.sensor(), null);
        }
        boolean mayHaveWaited = isCatchingUp && id != null && id.memo != null;
        (id == null ? arrivals(reading.sensor()) : id.arrivals).take(reading.origin(), time, arrival, mayHaveWaited, now);
        if (id == null || reading.sequence() <= id.sequence && !isSkippedPresent(id, reading, arrival, now)) {
            return Long.MAX_VALUE;
        }
        if (arrival.isPresent() && id.repeats.take(reading, millis) && !reading.origin().isEmpty()) {
            return Long.MAX_VALUE;
        }
        long next = id.tracks.isEmpty() && book.memos.keys().size() < SensorMemo.MOST ? now.steady() : Long.MAX_VALUE;
        if (id.tracks.isEmpty() || !id.isCovered()) {
            id.cover(names.quantities(reading), names);
        }
        id.sequence = Math.max(id.sequence, reading.sequence());
        long heard = now.toSteady(arrival.heard());
        if (arrival.isPresent()) {
            id.heard = heard;
            id.turns += id.sensor.speaker != id && id.sensor.speaker != null && !id.isTwin() ? 1 : 0;
            id.sensor.speaker = id;
        }
        for (Track track : id.tracks) {
            double value = lookback.value(reading, track.rules.quantity(), track.column);
            Sample sample = new Sample(reading.sequence(), time, arrival.isPresent() ? track.state.next(time, value) : value, heard,
                    now.steady(), arrival.kind() == Arrival.Kind.LIVE);
            doubt(track, sample, reading.origin().isEmpty());
            // A device may report its battery now, and then hand in the temperatures of the last hour.
            if (arrival.isPresent() || (track.newest == null ? id.heard - heard < Spans.DAY : time > track.newest.time())) {
                next = Math.min(next, take(track, sample, isCatchingUp && id.foundAfter != Now.LONG_AGO, now));
            }
            next = Math.min(next, track.doubts.due());
        }
        return next;
    }

    /** After a flood the feed hands over a present value that it had skipped. */
    private static boolean isSkippedPresent(WatchedId id, CommittedReading reading, Arrival arrival, Now now) {
        return reading.origin().isEmpty() && arrival.isPresent() && now.toSteady(arrival.heard()) > id.heard
                && id.tracks.stream().allMatch(track -> track.newest == null || reading.millis() > track.newest.time());
    }

    /** A row in order only extends what the judges have found. After any other, they read the record again once all have come. */
    private static void doubt(Track track, Sample sample, boolean followsSkip) {
        long known = track.newest == null ? sample.time() : track.newest.time();
        if (followsSkip && !track.rules.onValues().isEmpty()) {
            track.judges.forEach(Judge::doubt);
            track.doubts.add(track.newest != null && known <= sample.time() ? known : sample.time() - SKIPPED_MS,
                    Math.max(known, sample.time()), sample.arrived(), 2 * Sample.SETTLE_MS);
        } else if (!Double.isNaN(sample.value()) && (sample.time() < known || !sample.isLive())
                && (!track.rules.isCalm(sample.value()) || !track.judges.isEmpty() || track.doubts.due() != Long.MAX_VALUE)) {
            track.judges.stream().filter(judge -> sample.time() < known).forEach(Judge::doubt);
            track.doubts.add(sample.time(), sample.time(), sample.arrived(), Sample.SETTLE_MS);
        }
    }

    private long take(Track track, Sample sample, boolean isCatchingUp, Now now) {
        long standsMs = track.judges.isEmpty() ? Long.MAX_VALUE : track.standsMs(now);
        track.note(sample);
        if (Double.isNaN(sample.value())) {
            return sample.arrived() + track.rules.leastSilenceMs();
        }
        track.delivered = isCatchingUp ? track.delivered : sample.arrived();
        long next = track.isAwaited ? sample.arrived() : sample.heard() + track.rules.leastSilenceMs();
        track.isAwaited = false;
        if (!track.rules.isCalm(sample.value())) {
            for (Rule rule : track.rules.onValues()) {
                if (judges < MAX_JUDGES && track.needsJudge(rule, sample.value())) {
                    put(track, new Judge(rule, now));
                }
            }
        }
        for (int i = 0; i < track.judges.size(); i++) {
            Judge judge = track.judges.get(i);
            Excursion ended = judge.take(sample, standsMs);
            if (ended != null) { // it may have been too brief for a step, or held back, or the watcher may have just died
                track.doubts.add(Math.min(ended.first().time(), sample.time()), sample.time(), sample.arrived(),
                        sample.isLive() ? 0 : Sample.SETTLE_MS);
            }
            next = Math.min(next, judge.nextDecision());
        }
        tidy(track);
        return next;
    }

    Judge replay(Track track, Rule rule, long alarmFrom, Now now) {
        return orElse(() -> lookback.judge(track, rule, alarmFrom, now), () -> Lookback.judgeNewest(track, rule, now), now);
    }

    /** In place of the one that the track has for that rule. */
    Judge put(Track track, Judge judge) {
        judges += track.judges.remove(track.judge(judge.rule)) ? 0 : 1;
        track.judges.add(judge);
        return judge;
    }

    void tidy(Track track) {
        if (!track.judges.isEmpty()) {
            judges -= track.judges.size();
            track.judges.removeIf(Judge::isIdle);
            judges += track.judges.size();
        }
    }

    /** A merge gives the readings after that number new ones. */
    void rewoundTo(long sequence) {
        ids().forEach(id -> id.sequence = Math.min(id.sequence, sequence));
    }

    Collection<WatchedSensor> sensors() {
        return byName.values();
    }

    Collection<WatchedId> ids() {
        return byId.values();
    }

    /** Null if no rule names it, or it has no readings. */
    WatchedId id(String id) {
        return byId.get(id);
    }

    /** The tracks that count of the sensor with that id. */
    List<Track> tracks(String id) {
        WatchedSensor sensor = byName.get(names.name(id));
        return sensor == null ? List.of() : sensor.tracks();
    }

    /** How long any sensor, watched or not, may be silent after these readings, unless a rule {@code silent} allows more. */
    long allowedSilenceMs(String id, List<CommittedReading> rows) {
        Rhythm rhythm = new Rhythm();
        rows.forEach(row -> rhythm.take(row.millis()));
        WatchedId watched = byId.get(id);
        return watched == null ? new WatchedId(id, arrivals(id)).silence(rhythm).millis() : watched.sensor.sets.stream()
                .flatMapToLong(set -> LongStream.concat(set.onSilence().stream().mapToLong(Rule::forMs),
                        LongStream.of(watched.silence(rhythm).under(set.learning(watched.sensor.sets)).millis())))
                .max().orElseThrow();
    }

    boolean isFull() {
        return judges >= MAX_JUDGES;
    }
}
