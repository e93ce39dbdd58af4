package sensornet.alarm;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sensornet.base.text.DurationText;
import sensornet.internal.quantity.ColumnMeaning;
import sensornet.internal.series.SilenceLimit;

/**
 * Finds sensors that have stopped: by a rule {@code silent}, or because any other rule names them. The sensors of a host that is gone are
 * left to that host's alarm.
 */
final class SilenceCheck {
    /** A host that is retired while it runs is switched off within this time, or else it is still in service. */
    private static final long SWITCHING_OFF_MS = Spans.HOUR;

    /** The watched sensors of a host that is gone. */
    static final class Stranded {
        final Set<WatchedSensor> sensors = new LinkedHashSet<>();
        /** One of them would have rung by now. */
        boolean isOverdue;
    }

    private record OnHost(Rule rule, String host) {
    }

    private final Tracker tracker;
    private final Presence presence;
    private final Assessment result;
    private final Grace grace;
    private final Now now;
    private final List<String> absent;
    private final Map<String, Stranded> stranded = new LinkedHashMap<>();
    private final Map<OnHost, List<Track>> silentOnHost = new LinkedHashMap<>();
    private long lastHeard = Now.LONG_AGO;

    SilenceCheck(Tracker tracker, Presence presence, Assessment result) {
        this.tracker = tracker;
        this.presence = presence;
        this.result = result;
        this.grace = new Grace(presence, result);
        this.now = result.now;
        this.absent = presence.absent();
    }

    void run() {
        for (WatchedSensor sensor : tracker.sensors()) {
            for (Track track : sensor.tracks()) {
                if (isExpected(track)) {
                    judge(track);
                }
            }
        }
        silentOnHost.forEach(this::judgeTogether);
        result.open(Alarm.Kind.SILENT).forEach(this::review);
        result.open(Alarm.Kind.QUIET).forEach(this::review);
    }

    /** By host. */
    Map<String, Stranded> stranded() {
        return stranded;
    }

    /** When any watched sensor was last heard, in steady time. */
    long lastHeard() {
        return lastHeard;
    }

    private static boolean isExpected(Track track) {
        return track.lastSign() != null && (track.owner.isTwin() || !track.owner.sensor.continues(track));
    }

    static boolean isQuiet(Track track, Now now) {
        return isExpected(track) && now.steady() - track.lastSign().heard() > track.silence(now).quietMs();
    }

    /** Whether it has missed three readings, though its limit may allow more. */
    static boolean isOffPace(Track track, Now now) {
        SilenceLimit limit = track.silence(now);
        return isExpected(track) && limit.terms().setMs() == 0 && now.steady() - track.lastSign().heard() > limit.paceMs();
    }

    /** Whether its newest value still says how the sensor is. */
    static boolean isAlive(Track track, Now now) {
        return track.newest != null && now.steady() - track.newest.heard() < track.silence(now).millis();
    }

    private void judge(Track track) {
        long heard = track.lastSign().heard();
        lastHeard = Math.max(lastHeard, heard);
        String host = absent.isEmpty() ? "" : track.owner.host();
        Stranded gone = absent.contains(host) && !result.book.retired.has(host)
                ? stranded.computeIfAbsent(host, h -> new Stranded()) : null;
        if (gone != null) {
            gone.sensors.add(track.owner.sensor);
        }
        if (!presence.isRecording() || !result.isDue(heard + track.rules.leastSilenceMs())) {
            return;
        }
        long usual = track.silence().millis();
        for (Rule rule : track.rules.onSilence()) {
            if (!isOverdue(track, Math.max(heard, result.inForceFrom(rule, now.steady())), rule.forMs() > 0 ? rule.forMs() : usual)) {
                continue;
            }
            if (gone == null) {
                found(rule, track);
            } else {
                silentOnHost.computeIfAbsent(new OnHost(rule, host), key -> new ArrayList<>()).add(track);
            }
        }
        if (!track.rules.onValues().isEmpty() && !isRetired(track.owner) && isOverdue(track, heard, usual)
                && track.rules.settingRules(track.settingSets(), now.wall()).findAny().isEmpty()) {
            if (gone == null) {
                foundWithoutRule(track);
            } else {
                gone.isOverdue = true;
            }
        }
    }

    /** The last value may have come late, or from a clock that is behind. */
    private boolean isOverdue(Track track, long from, long limitMs) {
        long due = Math.max(from + limitMs, track.delivered + Math.min(limitMs, track.silence().paceMs()));
        return result.isDue(Math.max(due, track.lastSign().countsFrom())) && !grace.covers(track, due, limitMs);
    }

    /** Whether it went out of service with its host. One that has reported since is back in service. */
    private boolean isRetired(WatchedId id) {
        Stamped<String> retired = result.book.retired.get(id.host());
        if (retired == null || presence.isMember(id.host())) {
            return false;
        }
        long at = retired.at(now);
        Stamped<?> start = result.book.starts.get(id.host());
        boolean isBack = id.arrivals.originChanged > at || start != null && start.at(now) > at && id.heard >= start.at(now);
        boolean ranOn = retired.event().field("running").equals("true") && !isBack;
        return id.heard <= at + (ranOn ? SWITCHING_OFF_MS : 0);
    }

    /** Columns that stop together are one alarm. One that stops later is news. */
    private void foundWithoutRule(Track track) {
        WatchedId id = track.owner;
        List<Track> ringing = id.tracks.stream().filter(other -> other != track && other.lastSign() != null && isRinging(other)).toList();
        if (!isRinging(track) && ringing.stream().anyMatch(other -> !other.isPartial()
                || other.lastSign().heard() >= track.lastSign().heard())) {
            return;
        }
        String rule = new Selector(id.id) + (ringing.isEmpty() ? "" : " " + track.column) + " silent";
        found(new Alarm.Source(Alarm.Kind.QUIET, rule, id.id, track.column, "", ""), "", track, track.isPartial(),
                track.silence().millis());
    }

    private boolean isRinging(Track track) {
        Topic topic = new Topic(Alarm.Kind.QUIET, track.column, track.owner.sensor.name, "");
        return result.findings.containsKey(topic) || !result.open(topic).isEmpty();
    }

    private void judgeTogether(OnHost key, List<Track> overdue) {
        Rule rule = key.rule();
        List<String> all = stranded.get(key.host()).sensors.stream().filter(sensor -> sensor.rules().anyMatch(rule::equals))
                .filter(sensor -> result.open(new Topic(Alarm.Kind.SILENT, rule.text(), sensor.name, "")).isEmpty())
                .map(sensor -> sensor.name).toList();
        Stamped<Long> gone = result.book.gone.get(key.host());
        for (Track one : overdue) {
            if (all.size() < 2 || !all.contains(one.owner.sensor.name)) {
                found(rule, one);
            } else if (gone != null) {
                long since = presence.went(key.host(), now);
                result.found(result.alarm(rule.source("", key.host()), gone.event().id().toString(), since, Alarm.Evidence.NONE,
                        HostCheck.sentence(key.host(), result.clock(since), all, presence.travellers())));
            }
        }
    }

    private void found(Rule rule, Track track) {
        found(rule.source(track.owner.id, ""), result.book.identity(rule), track, !rule.quantity().isEmpty(),
                rule.forMs() > 0 ? rule.forMs() : track.silence().millis());
    }

    private void found(Alarm.Source source, String salt, Track track, boolean namesQuantity, long limitMs) {
        Topic topic = Topic.of(source, result.names);
        Sample last = track.lastSign();
        if (result.isOutdated(topic, track.owner.id, last) || !result.admits(topic)) {
            return;
        }
        double value = track.column.isEmpty() ? Double.NaN : last.value();
        String text = track.owner.name() + (namesQuantity ? " has sent no " + ColumnMeaning.of(track.column).label() : " has been silent")
                + " since " + result.clock(last.heard()) + (track.newest == null ? " or earlier" : "")
                + (Double.isNaN(value) ? "" : "; it was last " + Sentences.at(value, track.rules.quantity(), result.scale))
                + " (silence limit " + Spans.words(DurationText.rounded(limitMs)) + ")";
        Alarm alarm = result.alarm(source, salt + " " + last.time() + " " + last.sequence(), last.heard(),
                new Alarm.Evidence(value, Double.NaN, last.time(), last.mark()), text);
        result.found(alarm);
        Stamped<Alarm> ack = result.acknowledgement(topic);
        if (ack != null && track.newest != null && last.time() > ack.value().evidence().newest().time()
                && result.isDue(result.snoozedUntil(ack.value()))) {
            result.renew(alarm, "it had reported, and is silent again", 0);
        }
    }

    private void review(Stamped<Alarm> open) {
        Alarm.Source source = open.value().source();
        if (source.sensor().isEmpty() || result.endings.containsKey(open.value().id())) {
            return;
        }
        WatchedId id = tracker.id(source.sensor());
        Track own = id == null ? null : id.tracks.stream()
                .filter(track -> track.column.equals(source.quantity()) || track.rules.quantity().equals(source.quantity())).findFirst()
                .orElse(null);
        if (own == null) {
            if (source.kind() == Alarm.Kind.QUIET && (id != null || result.book.ruleList().stream()
                    .noneMatch(rule -> !rule.isAboutHosts() && result.names.selects(rule.subject(), source.sensor())))) {
                result.unwatched(open, result.names.isHidden(source.sensor()) ? "it was hidden" : "no rule names it any more");
            }
        } else if (source.kind() == Alarm.Kind.QUIET && isRetired(id)) {
            result.unwatched(open, "its host was retired");
        } else if (own.lastSign() == null && own.lacking != null && id.memo != null) {
            result.unwatched(open, "it measures something else");
        } else if (result.book.acks.has(open.value().id()) && id.isTwin() && !isAlive(own, now)
                && id.sensor.tracks().stream().anyMatch(other -> other.owner != id && other.rules == own.rules && isAlive(other, now))) {
            result.unwatched(open, "it goes on without " + id.id);
            result.retiredTwins.add(id.sensor);
        } else {
            id.sensor.tracks().stream().filter(track -> track == own || !id.isTwin() && track.owner != id && track.rules == own.rules)
                    .forEach(track -> recoverIfHeard(open, track));
        }
    }

    private void recoverIfHeard(Stamped<Alarm> open, Track track) {
        track.isAwaited = true;
        Sample newest = track.newest;
        Alarm.Mark last = open.value().evidence().newest();
        // A merge gives the last reading a new number, and the other side may take it for live. One of the same time is another only
        // if this host has seen the clock stand still.
        boolean isAnother = newest != null && (newest.time() != last.time() || newest.isLive() && track.repeatsTime)
                && open.compare(newest, last) > 0;
        if (isAnother && result.isDue(newest.countsFrom()) && !result.findings.containsKey(result.topic(open.value()))) {
            double value = track.column.isEmpty() ? Double.NaN : newest.value();
            result.recovered(open, newest.heard(), new Alarm.Evidence(value, Double.NaN, open.value().evidence().from(), newest.mark()),
                    track.owner.name() + " reports again after " + result.lasted(open, newest.heard()) + " of silence"
                            + (Double.isNaN(value) ? "" : ", and is " + Sentences.at(value, track.rules.quantity(), result.scale)));
        }
    }
}
