package sensornet.sensor.shared;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides when this host polls a source that several hosts can reach. The host that recorded the last row keeps polling. The others stand
 * by, and take over in rank order if rows stop for any reason. All hosts see the rows in the same order, so two hosts that poll at once
 * agree on which one continues. A sensor that a poll lacks may return, so a standby host retries it with exponential backoff. Times are
 * steady milliseconds. Not thread-safe.
 */
public final class PollTurn {
    /** The lower bound of {@link #period}. With less, a standby host would mistake normal commit latency for a failure. */
    private static final long MIN_PERIOD_MS = 200;
    /** The pause after a poll that returned no reading, if the polling interval is 0. */
    private static final long EMPTY_POLL_PAUSE_MS = 1_000;
    private static final int MAX_RETRY_PERIODS = 64;
    private static final int POLLS_FOR_A_GUESS = 2;
    private static final int MAX_FUTILE_POLLS = 6;
    private static final int MAX_SENSORS = 1_000;
    private static final int OWN_TIMESTAMPS = 16;

    /** A reading of a shared sensor that a poll gave. */
    public record Polled(String sensor, String timestamp) {
    }

    /** Which host recorded a sensor's last row, and when this host saw that row. */
    private static final class Track {
        /** The host that recorded the last row, or "" if unknown. Null if this host recorded it, or if there is no row yet. */
        String otherHost;
        long at = Long.MIN_VALUE / 2;
        /** The number of polls that have lacked the sensor since a poll last returned it, or since it last had regular rows. */
        int misses;
        /** Whether no poll of this source has returned the sensor yet, so that it may belong to another source. */
        boolean isGuess;
        /** How many polls have looked for this guess in vain. Each doubles the pause in its rows that prompts another poll. */
        int futilePolls;
        /** The timestamps of this host's recent readings, which identify its own rows when a row's host is unknown. */
        final Deque<String> submitted = new ArrayDeque<>(1);
    }

    private final String self;
    private final long interval;
    private Map<String, Track> tracks = new HashMap<>();
    private List<String> pollers = List.of();
    /** The time between two rows: the interval, or a multiple if a poll takes longer. */
    private long period;
    private long earliest;
    private boolean isFirst = true;
    private int failures;
    /** The steady time at which the last poll began. */
    private long polledAt;
    /** The steady time of the last row that another host recorded. */
    private long otherRowAt = Long.MIN_VALUE / 2;
    /** The duration of the last successful poll in milliseconds, or -1 if none has succeeded yet. */
    private long duration = -1;

    /** @param sensor the id that is expected until a poll has shown the real ones */
    public PollTurn(String self, String sensor, long interval, long now) {
        this.self = self;
        this.interval = interval;
        period = Math.max(interval, MIN_PERIOD_MS);
        earliest = now;
        tracks.put(sensor, new Track());
    }

    /** Sets the view's members that poll shared sources, in rank order. */
    public void pollers(List<String> ranked) {
        pollers = List.copyOf(ranked);
    }

    /**
     * Notes the sensors that the members poll, because this source's first poll may have missed some. A declaration does not name their
     * source, so such a sensor gets only a few polls, and only if its rows stop after they have come at this source's pace.
     *
     * @param polledHere those that this host polls; unless this source has returned them, they belong to another one
     */
    public void expect(List<String> polledByAny, Set<String> polledHere) {
        for (String sensor : polledByAny) {
            if (tracks.size() < MAX_SENSORS && !tracks.containsKey(sensor)) {
                Track track = new Track();
                track.isGuess = true;
                track.misses = POLLS_FOR_A_GUESS;
                tracks.put(sensor, track);
            }
        }
        tracks.entrySet().removeIf(each -> each.getValue().isGuess && polledHere.contains(each.getKey()));
    }

    /** Notes a committed row, and returns whether {@link #due} may have changed. */
    public boolean committed(SeenRow row, long now) {
        Track track = tracks.get(row.sensor());
        if (track == null) {
            return false;
        }
        boolean isRegular = now - track.at <= period + period / 5;
        if (isRegular) {
            track.misses = 0;
        }
        boolean isOwn = row.host().isEmpty() ? track.submitted.contains(row.timestamp()) : row.host().equals(self);
        track.otherHost = isOwn ? null : row.host();
        track.at = now;
        if (!isOwn && !track.isGuess) {
            otherRowAt = now;
            if (failures == 1 && duration >= 0 && now - polledAt <= duration + period / 5) {
                failures = 0; // The other host's poll kept the device busy, and a retry could disturb that host.
            }
        }
        return true;
    }

    /** Returns the steady time of the next poll. Every host polls once at startup, to find its sensors and test the device. */
    public long due() {
        return isFirst ? earliest : Math.max(earliest, tracks.values().stream().mapToLong(this::due).min().orElse(earliest));
    }

    /** Returns the steady time of the next regular poll, ignoring other hosts. Use it if the source also has unshared sensors. */
    public long nextInterval() {
        return earliest;
    }

    private long due(Track track) {
        if (track.isGuess && (track.otherHost == null || track.misses + failures >= POLLS_FOR_A_GUESS)) {
            return Long.MAX_VALUE;
        }
        return track.isGuess ? Math.max(dueIfKnown(track), track.at + (period << track.futilePolls)) : dueIfKnown(track);
    }

    private long dueIfKnown(Track track) {
        if (track.misses > 0) {
            return Math.max(takeoverTime(track), retryTime(otherRowAt, track.misses + failures));
        }
        return failures > 0 ? Math.min(takeoverTime(track), retryTime(track.at, failures)) : takeoverTime(track);
    }

    /** Returns the time just after a row, when the device is free, or {@link Long#MAX_VALUE} if the backoff has not passed by that row. */
    private long retryTime(long rowAt, int attempts) {
        long backoff = period * Math.min(MAX_RETRY_PERIODS, (1L << Math.min(attempts, Integer.SIZE)) - 1);
        return rowAt - polledAt >= backoff ? rowAt + period / 20 : Long.MAX_VALUE;
    }

    private long takeoverTime(Track track) {
        if (track.otherHost == null) {
            return earliest;
        }
        List<String> standbys = new ArrayList<>(pollers);
        standbys.remove(track.otherHost);
        return track.at + takeoverDelay() + period * Math.max(0, standbys.indexOf(self)) / (standbys.size() + 1);
    }

    private long takeoverDelay() {
        return period + period / 2;
    }

    /**
     * Notes a successful poll, and schedules the next one.
     *
     * @param elsewhere tests whether another member declares that it can poll a sensor. This stops a joining host, which has seen no rows
     *     yet, from taking over
     * @return whether to submit the readings; false means that other hosts record all of these sensors
     */
    public boolean polled(List<Polled> readings, Predicate<String> elsewhere, long began, long now) {
        Map<String, Track> next = new HashMap<>();
        boolean isNeeded = failures > 0; // This retry may have blocked the active host's poll, so its readings are submitted.
        for (Polled reading : readings) {
            Track track = next.getOrDefault(reading.sensor(), tracks.getOrDefault(reading.sensor(), new Track()));
            track.misses = 0;
            track.isGuess = false;
            if (isFirst && track.otherHost == null && elsewhere.test(reading.sensor())) {
                track.otherHost = "";
                track.at = now;
            }
            isNeeded |= track.otherHost == null || began - track.at >= takeoverDelay();
            if (next.size() < MAX_SENSORS) {
                next.put(reading.sensor(), track);
            }
            track.submitted.addFirst(reading.timestamp());
            if (track.submitted.size() > OWN_TIMESTAMPS) {
                track.submitted.removeLast();
            }
        }
        keepMissedTracks(next, began);
        failures = 0;
        duration = now - began;
        period = Math.max(MIN_PERIOD_MS, schedule(began, now));
        return isNeeded;
    }

    /** @param returned the tracks of the sensors that the poll has returned, which take precedence if there are too many */
    private void keepMissedTracks(Map<String, Track> returned, long began) {
        tracks.forEach((sensor, track) -> {
            if (returned.size() < MAX_SENSORS && returned.putIfAbsent(sensor, track) == null) {
                boolean promptedThePoll = track.isGuess && track.misses == 0 && due(track) <= began;
                track.futilePolls = Math.min(track.futilePolls + (promptedThePoll ? 1 : 0), MAX_FUTILE_POLLS);
                track.misses = Math.min(track.misses + 1, Integer.SIZE);
                track.isGuess |= duration < 0; // The id that was expected at startup need not exist.
            }
        });
        tracks = returned;
    }

    /** Notes a poll that returned no reading, and schedules the next one. */
    public void failed(long began, long now) {
        failures = Math.min(failures + 1, Integer.SIZE);
        schedule(began, now);
        // Shift the next poll by rank, or two hosts whose polls collide at the device would collide at every interval.
        earliest += interval == 0 ? EMPTY_POLL_PAUSE_MS : interval * (pollers.indexOf(self) + 1) / (2L * pollers.size() + 2);
    }

    /** Returns whether the last two polls failed. A single failure may just be a collision with another host's poll. */
    public boolean isFailing() {
        return failures >= 2;
    }

    /** Returns the time from this poll to the next. A poll that is a little late does not shift the following ones. */
    private long schedule(long began, long now) {
        long from = began - earliest <= interval / 10 ? earliest : began;
        earliest = interval == 0 ? now : from + ((now - from) / interval + 1) * interval;
        isFirst = false;
        polledAt = began;
        return earliest - from;
    }
}
