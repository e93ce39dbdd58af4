package sensornet.monitor.alarm.book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.monitor.alarm.rule.Alarm;

class AlarmKeyTest {
    /** Its {@code equals} is written out, so a component that it forgets would let one alarm hide another. */
    @Test
    void keysThatDifferInAnyComponentAreNotEqual() {
        AlarmKey key = new AlarmKey(Alarm.Kind.LIMIT, "r", "s", "h");
        List<AlarmKey> others = List.of(new AlarmKey(Alarm.Kind.QUIET, "r", "s", "h"), new AlarmKey(Alarm.Kind.LIMIT, "x", "s", "h"),
                new AlarmKey(Alarm.Kind.LIMIT, "r", "x", "h"), new AlarmKey(Alarm.Kind.LIMIT, "r", "s", "x"));
        assertEquals(AlarmKey.class.getRecordComponents().length, others.size());
        others.forEach(other -> assertNotEquals(key, other));
        assertEquals(new AlarmKey(Alarm.Kind.LIMIT, "r", "s", "h"), key);
        assertEquals(new AlarmKey(Alarm.Kind.LIMIT, "r", "s", "h").hashCode(), key.hashCode());
    }
}
