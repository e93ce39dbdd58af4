package sensornet.monitor.alarm.book;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.monitor.alarm.AlarmGroup;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;

/** The power fails after an all-clear is written, but before its alarm is closed (A5). */
@Tag("long")
class TornAllClearTest {
    private final AlarmGroup group = new AlarmGroup().start("a");

    private static final class PowerFailure extends Error {
        private static final long serialVersionUID = 1;
    }

    private void measure(double value, long ms) {
        group.reports("a", "freezer", Rule.TEMPERATURE, value);
        group.run(ms);
    }

    /** A value of -16 is within the limit, but would not end an alarm. */
    @Test
    void nextThawRaisesANewAlarmAfterTheAllClearHasExpired() throws RuleException {
        nextThawRaisesANewAlarmAndTheFirstIsNotRepeated(-16, 15);
    }

    @ParameterizedTest
    @CsvSource({"-16, 5", "-20, 15"})
    void nextThawRaisesANewAlarmAndTheFirstIsNotRepeated(double valueAfterRestart, int minutes) throws RuleException {
        measure(-20, 0);
        group.add("freezer above -15 until -18");
        group.run(5 * MINUTE);
        measure(-12, 2 * MINUTE);
        group.logbooks.onProgress = (edits, written) -> {
            if (written == 1 && edits.stream().anyMatch(edit -> edit.kind().equals(AlarmBook.CLEARED))) {
                throw new PowerFailure();
            }
        };
        assertThrows(PowerFailure.class, () -> measure(-20, MINUTE));
        group.logbooks.onProgress = (edits, written) -> { };
        group.freeze("a");
        group.pause(40 * SECOND);
        group.start("a");
        measure(valueAfterRestart, minutes * MINUTE);
        measure(-12, 35 * MINUTE);
        assertThat(group.received).filteredOn(notice -> notice.rule().contains("above")).extracting(Notice::state)
                .containsExactly(Notice.State.RAISED, Notice.State.CLEARED, Notice.State.RAISED);
    }
}
