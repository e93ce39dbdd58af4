package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.domain.choice.FirstChoices;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.SensorNames;
import sensornet.monitor.catalog.LiveCatalog;
import sensornet.replication.logbook.Edit;

/** Another thread changes the catalog while the engine works. */
class RenameDuringStepTest {
    private static final int BEFORE_THE_STEP = 0;
    private static final int AFTER_THE_STEP = Integer.MAX_VALUE;

    private AlarmGroup group;
    private LiveCatalog catalog;
    private Runnable beforeRead;
    private int reads;

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"open,Freezer 9", "open,Shelf", "open,Freezer 2", "thaws,Freezer 9", "recovers,Freezer 9"})
    void renameDuringRuleEvaluationSendsTheSameMessagesAsARenameJustBeforeOrAfter(String id, String name) throws RuleException {
        List<List<String>> expected = List.of(messages(id, name, BEFORE_THE_STEP), messages(id, name, AFTER_THE_STEP));
        int readsOfAStep = reads;
        assertTrue(readsOfAStep > 0);
        for (int read = 1; read <= readsOfAStep; read++) {
            List<String> messages = messages(id, name, read);
            assertTrue(expected.contains(messages), "read " + read + ": " + messages + " is not in " + expected);
        }
    }

    @Test
    void fieldNewlyMappedToTemperatureRaisesAnAlarmOnItsFirstReading() throws RuleException {
        start();
        group.reports("c", "other", "freezer_temp", -20);
        group.add("* freezer_temp above -15");
        change(Edit.put(FirstChoices.KIND, "freezer temperature_c",
                Map.of("column", Rule.TEMPERATURE, "name", "freezer_temp", "unit", "c")));
        group.record("c", "freezer", group.wall("c"), Rule.TEMPERATURE, -3.5);
        assertEquals(-3.5, group.member("c").watcher.watched.series("freezer").get(0).newest().value());
        group.run(5 * AlarmGroup.SECOND);
        assertEquals(List.of("freezer"), group.received.stream().map(Notice::sensor).toList());
    }

    /** Returns all messages of a run in which the rename lands before the given read of one step. */
    private List<String> messages(String id, String name, int read) throws RuleException {
        start();
        rename("open", "Freezer 1");
        rename("thaws", "Freezer 2");
        rename("recovers", "Freezer 3");
        group.reports("open", -5);
        group.reports("thaws", -20);
        group.reports("recovers", -5);
        group.add("Freezer* above -15");
        group.run(AlarmGroup.MINUTE);
        group.record("c", "thaws", group.wall("c") + 1, Rule.TEMPERATURE, -5);
        group.record("c", "recovers", group.wall("c") + 1, Rule.TEMPERATURE, -20);
        reads = BEFORE_THE_STEP - 1;
        beforeRead = () -> {
            if (++reads == read) {
                rename(id, name);
            }
        };
        beforeRead.run();
        group.member("c").watcher.step(group.member("c").now());
        beforeRead = () -> { };
        if (read == AFTER_THE_STEP) {
            rename(id, name);
        }
        group.run(AlarmGroup.SECOND);
        group.reports("thaws", -5);
        group.reports("recovers", -20);
        group.run(5 * AlarmGroup.MINUTE);
        return group.news();
    }

    private void start() {
        beforeRead = () -> { };
        group = new AlarmGroup();
        group.namesIn = logbook -> {
            catalog = LiveCatalog.following(logbook, stopped -> { }, null);
            return observed(catalog);
        };
        group.start("c");
    }

    private SensorNames observed(SensorNames names) {
        Class<?>[] types = {SensorNames.class};
        return (SensorNames) Proxy.newProxyInstance(getClass().getClassLoader(), types, (proxy, method, arguments) -> {
            beforeRead.run();
            Object result = method.invoke(names, arguments);
            return result instanceof SensorNames view ? observed(view) : result;
        });
    }

    private void rename(String id, String name) {
        change(Edit.put("name", id, Map.of("name", name)));
    }

    private void change(Edit edit) {
        group.member("c").logbook.append("anna", edit);
        catalog.changed();
        group.member("c").wake();
    }
}
