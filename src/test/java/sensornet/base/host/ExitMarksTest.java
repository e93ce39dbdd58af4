package sensornet.base.host;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExitMarksTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final long HOUR = 3_600_000;
    private static final String FULL = "the disk failed at a.csv";

    @TempDir
    Path dir;

    /** As a new process has them. The first directory cannot be written. */
    private ExitMarks marks() {
        return new ExitMarks(List.of(dir.resolve("missing"), dir), "attic");
    }

    private static boolean sends(ExitMarks marks, String reason, String channel, long now) {
        List<String> sent = new ArrayList<>();
        marks.once(reason, channel, now, () -> sent.add(reason));
        return !sent.isEmpty();
    }

    @Test
    void exitIsReportedOnceADayPerCauseAndChannelUnlessItsMarkerFilesAreDeleted() {
        assertTrue(sends(marks(), FULL, "ops", NOW));
        assertFalse(sends(marks(), "the disk failed at b.csv", "ops", NOW + 23 * HOUR));
        assertFalse(sends(marks(), FULL, "ops", NOW - HOUR));
        assertTrue(sends(marks(), FULL, "mail", NOW));
        assertTrue(sends(marks(), "refused by cellar", "ops", NOW));
        assertTrue(sends(new ExitMarks(List.of(dir), "cellar"), FULL, "ops", NOW));
        assertTrue(sends(marks(), FULL, "ops", NOW + 25 * HOUR));
        assertTrue(sends(marks(), FULL, "ops", NOW), "the clock was set back");
        marks().forget();
        assertTrue(sends(marks(), FULL, "ops", NOW));
    }

    @Test
    void exitMessageIsSentIfAnEarlierSendFailedOrNoMarkerFileCanBeWritten() {
        marks().once(FULL, "refusing", NOW, () -> false);
        assertTrue(sends(marks(), FULL, "refusing", NOW));
        assertThrows(IllegalStateException.class, () -> marks().once(FULL, "slow", NOW, () -> {
            throw new IllegalStateException("the process ends here");
        }));
        assertFalse(sends(marks(), FULL, "slow", NOW + 60_000));
        assertTrue(sends(marks(), FULL, "slow", NOW + HOUR));
        assertTrue(sends(new ExitMarks(List.of(dir.resolve("missing")), "attic"), FULL, "ops", NOW));
    }
}
