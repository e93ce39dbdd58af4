package sensornet.imports.plan;

import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import sensornet.imports.cell.Stamp;

/**
 * Follows one logger's clock through the hour that comes twice in autumn: the second pass begins when the clock steps back. In a file
 * that runs backwards in time, all is mirrored.
 */
final class LocalClock {
    private static final int MOST_SEEN = 4_000;

    private final boolean descending;
    /** Whether the clock had stepped at each row of the latest such hour. A second export of those rows may begin among them. */
    private final Map<Integer, Boolean> seen = new HashMap<>();
    private ZoneOffsetTransition seenIn;
    /** Times are nanoseconds since 1970 as if the clock showed UTC. */
    private long previous = RowTime.NONE;
    private String previousCells = "";
    /** The last step that went on in time, in seconds; 0 if there was none. */
    private long interval;
    /** The change whose hour the last row was in; null if it was in none. */
    private ZoneOffsetTransition change;
    private boolean hasStepped;
    private boolean beginsAfterStep;
    private boolean missedStep;

    /** @param beginsAfterStep whether a first row inside such an hour is of the pass that the file has last */
    LocalClock(boolean descending, boolean beginsAfterStep) {
        this.descending = descending;
        this.beginsAfterStep = beginsAfterStep;
    }

    /** Moves on to a time that comes once. */
    void pass(long time) {
        missedStep |= change != null && !hasStepped;
        change = null;
        advance(time);
    }

    /** Moves on to a time inside the hour that comes twice, and returns its offset. */
    ZoneOffset passRepeatedHour(long time, ZoneOffsetTransition overlap, String cells) {
        boolean isTwin = false;
        if (!overlap.equals(change)) {
            change = overlap;
            if (!overlap.equals(seenIn)) {
                seen.clear();
                seenIn = overlap;
            }
            hasStepped = seen.getOrDefault(Objects.hash(time, cells), beginsAfterStep);
        } else if (time == previous) {
            // An hourly logger shows the step as the same time again. For a faster one that is a repeat, or a file sorted by local time.
            boolean isSlow = interval == 0 ? !cells.equals(previousCells) : interval >= -overlap.getDuration().getSeconds();
            isTwin = !isSlow && !cells.equals(previousCells);
            hasStepped |= isSlow;
        } else if (descending ? time > previous : time < previous) {
            hasStepped = true;
        }
        if (seen.size() < MOST_SEEN) {
            seen.putIfAbsent(Objects.hash(time, cells), hasStepped);
        }
        previousCells = cells;
        advance(time);
        boolean isSecondPassInFile = hasStepped || isTwin;
        boolean isWinterTime = descending ? !isSecondPassInFile : isSecondPassInFile;
        return isWinterTime ? overlap.getOffsetAfter() : overlap.getOffsetBefore();
    }

    private void advance(long time) {
        long step = previous == RowTime.NONE ? 0 : time / Stamp.SECOND - previous / Stamp.SECOND;
        long forward = descending ? -step : step;
        if (forward > 0) {
            interval = forward;
        }
        previous = time;
        beginsAfterStep = false;
    }

    /** Whether the clock went through such an hour without stepping back. */
    boolean missedStep() {
        return missedStep;
    }
}
