package sensornet.sensor.imports.plan;

import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import sensornet.sensor.imports.cell.Stamp;

/**
 * Resolves one logger's local times in the hour that repeats when daylight saving time ends. The second pass through that hour begins when
 * the clock steps back. The logic is mirrored for a file in descending time order.
 */
final class LocalClock {
    private static final int MAX_SEEN = 4_000;
    /** The longest gap between the rows of an hourly logger, in seconds. It allows for a row that is a few minutes late. */
    private static final long HOURLY = 65 * 60;

    /** What a row shows about the repeated hour that the previous row was in. */
    enum Step {
        /** The clock stepped back, or the previous row was not in a repeated hour. */
        AS_EXPECTED,
        /** The clock did not step back, but a gap in the rows or their order may hide the step. */
        NOT_SEEN,
        /** The logger wrote at least hourly throughout, and no time came twice. */
        MISSING
    }

    private final boolean descending;
    /**
     * Maps the hash of each row in the latest repeated hour to whether the clock had already stepped back. An overlapping export later in
     * the file may begin at one of these rows.
     */
    private final Map<Integer, Boolean> seen = new HashMap<>();
    private ZoneOffsetTransition seenIn;
    /** The previous row's local time, in nanoseconds since 1970 as if it were UTC. Time parameters use the same form. */
    private long previous = RowTime.NONE;
    private String previousCells = "";
    /** The latest gap between two rows that followed the file's time order, in seconds, or 0 if there has been none. */
    private long interval;
    /** The DST transition whose repeated hour contains the previous row, or null if that row was outside any repeated hour. */
    private ZoneOffsetTransition transition;
    private boolean hasStepped;
    private boolean beginsAfterStep;
    /** Whether the rows have come at least hourly, and in strict order, since the last row before the repeated hour. */
    private boolean isUnbroken;

    /** @param beginsAfterStep whether the first row, if inside a repeated hour, belongs to the second pass in file order */
    LocalClock(boolean descending, boolean beginsAfterStep) {
        this.descending = descending;
        this.beginsAfterStep = beginsAfterStep;
    }

    /** Advances to a local time outside the repeated hour. */
    Step pass(long time) {
        boolean lacksStep = transition != null && !hasStepped;
        boolean isCertain = isUnbroken && followsWithinAnHour(time);
        transition = null;
        isUnbroken = true;
        advance(time);
        if (!lacksStep) {
            return Step.AS_EXPECTED;
        }
        return isCertain ? Step.MISSING : Step.NOT_SEEN;
    }

    /** Advances to a local time inside the repeated hour, and returns its UTC offset. */
    ZoneOffset passRepeatedHour(long time, ZoneOffsetTransition overlap, String cells) {
        isUnbroken &= followsWithinAnHour(time);
        boolean isTwin = false;
        if (!overlap.equals(transition)) {
            transition = overlap;
            if (!overlap.equals(seenIn)) {
                seen.clear();
                seenIn = overlap;
            }
            hasStepped = seen.getOrDefault(Objects.hash(time, cells), beginsAfterStep);
        } else if (time == previous) {
            // For an hourly logger, the same time twice means that the clock stepped back. For a faster logger, it means a duplicate row or
            // a file sorted by local time.
            boolean isSlow = interval == 0 ? !cells.equals(previousCells) : interval >= -overlap.getDuration().getSeconds();
            isTwin = !isSlow && !cells.equals(previousCells);
            hasStepped |= isSlow;
        } else if (descending ? time > previous : time < previous) {
            hasStepped = true;
        }
        if (seen.size() < MAX_SEEN) {
            seen.putIfAbsent(Objects.hash(time, cells), hasStepped);
        }
        previousCells = cells;
        advance(time);
        boolean isSecondPassInFile = hasStepped || isTwin;
        boolean isWinterTime = descending ? !isSecondPassInFile : isSecondPassInFile;
        return isWinterTime ? overlap.getOffsetAfter() : overlap.getOffsetBefore();
    }

    private boolean followsWithinAnHour(long time) {
        boolean isInOrder = descending ? time < previous : time > previous;
        return isInOrder && secondsSincePrevious(time) <= HOURLY;
    }

    /** Returns the gap to the previous row, which is positive if it follows the file's time order. Returns 0 for the first row. */
    private long secondsSincePrevious(long time) {
        long step = previous == RowTime.NONE ? 0 : time / Stamp.SECOND - previous / Stamp.SECOND;
        return descending ? -step : step;
    }

    private void advance(long time) {
        long forward = secondsSincePrevious(time);
        if (forward > 0) {
            interval = forward;
        }
        previous = time;
        beginsAfterStep = false;
    }
}
