package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;
import static sensornet.monitor.alarm.CommandLab.COLD;
import static sensornet.monitor.alarm.CommandLab.PROBES;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.replication.logbook.Edit;

/**
 * An append to the logbook is not atomic. This test lets the power fail after each event of each append in a story, and restarts the hosts.
 * A thaw must then cause every message that it causes both without that append and with all of it.
 */
@Tag("long")
class TornAppendTest {
    private static final double WARM = -12;
    private static final String PATTERN = "Freezer* outside -30..-15";

    record Story(String name, Consumer<CommandLab> steps) {
        @Override
        public String toString() {
            return name;
        }
    }

    /** The power fails in the story's first append of these kinds, after {@code written} of its events. */
    private record Failure(List<String> kinds, int written, boolean isWarmAtRestart) {
    }

    private static final class PowerFailure extends Error {
        private static final long serialVersionUID = 1;
    }

    static Stream<Story> alarms() {
        return Stream.of(new Story("thaw, reminder and all-clear", lab -> {
            hold(lab, WARM, 61);
            hold(lab, COLD, 11);
        }), new Story("thaw that gets worse", lab -> {
            hold(lab, WARM, 1);
            hold(lab, 5, 11);
        }), new Story("thaw in late readings", lab -> {
            lab.group.record("lab1", "lab1", lab.group.wall("lab1") - 35 * SECOND, Rule.TEMPERATURE, WARM);
            lab.group.run(MINUTE);
        }), new Story("silence", lab -> {
            lab.group.stops("lab1");
            lab.group.run(3 * MINUTE);
            hold(lab, COLD, 1);
        }), new Story("missing host", lab -> {
            lab.group.kill("lab2");
            lab.group.run(3 * MINUTE);
            lab.group.start("lab2").run(MINUTE);
        }), new Story("outage", lab -> restart(lab, 30 * MINUTE).run(MINUTE)));
    }

    static Stream<Story> commands() {
        return Stream.of(new Story("edit a rule during its alarm", lab -> {
            hold(lab, WARM, 1);
            lab.edit(PATTERN, "Freezer* above -16");
        }), new Story("split a pattern", lab -> lab.editForOne(PATTERN, "Freezer* above -14", "lab1")),
        new Story("acknowledge several alarms", lab -> {
            PROBES.forEach(probe -> lab.reads(probe, WARM));
            lab.alarm((desk, now) -> desk.acknowledge("Freezer*", "", Double.NaN, now));
        }), new Story("maintenance", lab -> {
            lab.defrost("Freezer*");
            hold(lab, WARM, 2);
            hold(lab, COLD, 35);
            lab.snooze("Freezer*", "0");
        }), new Story("retire hosts", lab -> {
            lab.group.kill("lab1");
            lab.retire("lab*");
            lab.undoRetire("lab*");
        }), new Story("rename a pair", lab -> {
            pair(lab);
            lab.name("Vaccines", "Serum");
            lab.care(desk -> desk.removeName("Serum"));
        }), new Story("hide a pair", lab -> {
            pair(lab);
            lab.care(desk -> desk.hide("Vaccines", false));
            lab.care(desk -> desk.show("Vaccines"));
        }), new Story("retire a pair", lab -> {
            pair(lab);
            lab.retire("Vaccines");
            lab.undoRetire("Vaccines");
        }));
    }

    private static void hold(CommandLab lab, double value, int minutes) {
        lab.reads("lab1", value);
        lab.group.run(minutes * MINUTE);
    }

    private static void pair(CommandLab lab) {
        lab.name("lab1-3", "Vaccines");
        lab.group.run(5 * MINUTE);
    }

    private static AlarmGroup restart(CommandLab lab, long downtimeMs) {
        lab.group.freeze("lab1", "lab2");
        lab.group.pause(downtimeMs);
        return lab.group.start("lab1", "lab2");
    }

    @ParameterizedTest
    @MethodSource({"alarms", "commands"})
    void thawGetsItsAlarmAndAllClearAfterEveryPartialAppend(Story story) {
        Run whole = new Run();
        story.steps().accept(whole.lab);
        assertFalse(whole.appends.isEmpty(), "the story has no append of several events");
        List<Executable> checks = new ArrayList<>();
        for (List<String> kinds : whole.appends) {
            Stream.of(true, false).forEach(isWarm -> checks.add(() -> assertNoPrefixLosesAMessage(story, kinds, isWarm)));
        }
        assertAll(checks);
    }

    private static void assertNoPrefixLosesAMessage(Story story, List<String> kinds, boolean isWarmAtRestart) {
        Set<String> expected = new Run().messagesAfter(story, new Failure(kinds, 0, isWarmAtRestart));
        expected.retainAll(new Run().messagesAfter(story, new Failure(kinds, kinds.size(), isWarmAtRestart)));
        assertFalse(expected.isEmpty(), "no thaw causes a message");
        for (int written = 1; written < kinds.size(); written++) {
            Failure failure = new Failure(kinds, written, isWarmAtRestart);
            Set<String> missing = new TreeSet<>(expected);
            missing.removeAll(new Run().messagesAfter(story, failure));
            assertEquals(Set.of(), missing, () -> "the messages that are missing after " + failure);
        }
    }

    /** One run of a story. */
    private static final class Run {
        private final CommandLab lab = new CommandLab();
        private final Phones phones = new Phones(lab.group);
        /** The kinds of events in each append that had several. */
        private final Set<List<String>> appends = new LinkedHashSet<>();
        /** The channels and sensors whose last message was an alarm or a reminder. */
        private final Set<String> inAlarm = new TreeSet<>();
        private Failure failure;

        Run() {
            restart(lab, 0).run(2 * MINUTE);
            lab.group.logbooks.onProgress = this::noteProgress;
        }

        private void noteProgress(List<Edit> edits, int written) {
            List<String> kinds = edits.stream().map(edit -> edit.action() + " " + edit.kind()).toList();
            if (kinds.size() > 1) {
                appends.add(kinds);
            }
            if (failure != null && failure.kinds().equals(kinds) && failure.written() == written) {
                failure = null;
                throw new PowerFailure();
            }
        }

        /** Lets each freezer thaw after the restart, and returns the alarms and all-clears that the channels are left with. */
        Set<String> messagesAfter(Story story, Failure next) {
            failure = next;
            assertThrows(PowerFailure.class, () -> story.steps().accept(lab));
            restart(lab, 20 * SECOND);
            if (!next.isWarmAtRestart()) {
                inAlarmAfter(COLD);
            }
            Set<String> alarms = inAlarmAfter(WARM);
            Set<String> uncleared = inAlarmAfter(COLD);
            Set<String> messages = new TreeSet<>();
            alarms.forEach(alarm -> messages.add("alarm to " + alarm));
            alarms.stream().filter(alarm -> !uncleared.contains(alarm)).forEach(alarm -> messages.add("all-clear to " + alarm));
            return messages;
        }

        private Set<String> inAlarmAfter(double value) {
            PROBES.forEach(probe -> lab.reads(probe, value));
            lab.group.run(11 * MINUTE);
            for (String channel : List.of(Phones.OWNER, Phones.WEBHOOK)) {
                phones.read(channel).stream().flatMap(message -> message.notices().stream())
                        .filter(notice -> !notice.sensor().isEmpty()).forEach(notice -> noteMessage(channel, notice));
            }
            return Set.copyOf(inAlarm);
        }

        private void noteMessage(String channel, Notice notice) {
            String key = channel + " for " + notice.sensor().replace("lab1-3", "lab1-2"); // These two probes are in one freezer.
            if (notice.state() == Notice.State.CLEARED) {
                inAlarm.remove(key);
            } else {
                inAlarm.add(key);
            }
        }
    }
}
