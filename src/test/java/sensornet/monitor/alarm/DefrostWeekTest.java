package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;

/**
 * Simulates a week in which a fridge with two probes is serviced again and again. Each service draws a mishap and host restarts, and is
 * followed by a real failure within the snooze's length. {@code -Dweek.first=N -Dweek.seeds=M} chooses other seeds.
 */
@Tag("long")
class DefrostWeekTest {
    private static final double USUAL = 5;
    private static final double WARM = 15;
    private static final double FROZEN = -4;

    private enum Mishap { NONE, LOST_CABLE, STAYS_DAMP, SHORT_JOB, SWITCHED_OFF, STAYS_WARM }

    private final AlarmGroup g = new AlarmGroup();
    private final GivenNames names = new GivenNames();
    private final Phones phones = new Phones(g);
    /** The temperature of each connected probe, by its id, which is also that of its host. */
    private final Map<String, Double> probes = new TreeMap<>();
    private double humidity = 50;
    private Random random;
    private String context;

    @ParameterizedTest
    @MethodSource("sensornet.monitor.alarm.PairWeekTest#seeds")
    void plannedMaintenanceRaisesNoAlarmAndEachLaterFailureIsEscalated(long seed) throws RuleException {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        g.names = names;
        g.start("a", "b", "c");
        List.of("b", "c").forEach(id -> names.give(id, "fridge"));
        rest();
        for (String limits : random.nextBoolean() ? List.of("outside 2..8") : List.of("above 8", "below 2")) {
            g.add("fridge " + limits + " for 15m");
        }
        g.add("fridge humidity above 80 for 15m");
        while (g.wall("") < AlarmGroup.BEGIN + 7 * 24 * HOUR) {
            rest();
            Mishap mishap = Mishap.values()[random.nextInt(Mishap.values().length)];
            context = "seed " + seed + ", " + mishap + " at " + Instant.ofEpochMilli(g.wall(""));
            g.ask((desk, now) -> desk.defrost("fridge", "12h", "", now));
            pass(random.nextInt(1, 180));
            service(mishap);
            assertEquals(List.of(), phones.texts(Phones.OWNER), context);
            if (mishap == Mishap.STAYS_WARM) {
                g.ask((desk, now) -> desk.acknowledge("fridge", "", Double.NaN, now));
                awaitAlarm(WARM, 13 * 60);
            } else {
                coolAndFail(mishap);
            }
        }
    }

    private void rest() {
        connect();
        humidity = 50;
        pass(120);
        phones.read(Phones.OWNER);
        phones.read(Phones.DEPUTY);
    }

    private void connect() {
        probes.putAll(Map.of("b", USUAL, "c", USUAL));
    }

    private void service(Mishap mishap) {
        probes.replaceAll((id, value) -> WARM);
        switch (mishap) {
            case SHORT_JOB -> pass(random.nextInt(1, 10));
            case SWITCHED_OFF -> {
                long limitMinutes = g.board("a").silenceLimits().get("b") / MINUTE;
                probes.clear();
                pass(limitMinutes + random.nextInt(5, 120));
                connect();
            }
            default -> {
                humidity = mishap == Mishap.STAYS_DAMP ? 95 : 50;
                pass(random.nextInt(20, 120));
            }
        }
        if (mishap == Mishap.LOST_CABLE) {
            probes.remove(random.nextBoolean() ? "b" : "c");
        }
    }

    /** A frost has to be reported whenever it comes, and a thaw once the fridge has recovered or has been in range for two hours. */
    private void coolAndFail(Mishap mishap) throws RuleException {
        boolean isFrost = random.nextBoolean();
        boolean heldNoAlarm = mishap == Mishap.SHORT_JOB || mishap == Mishap.SWITCHED_OFF;
        probes.replaceAll((id, value) -> USUAL);
        pass(random.nextInt(8, 60) + (heldNoAlarm && !isFrost ? 115 : 0));
        if (mishap == Mishap.LOST_CABLE || mishap == Mishap.STAYS_DAMP) {
            assertNotEquals(List.of(), phones.texts(Phones.OWNER), context);
            g.ask((desk, now) -> desk.acknowledge("fridge", "", Double.NaN, now));
            pass(1);
        } else {
            assertEquals(List.of(), phones.texts(Phones.OWNER), context);
        }
        awaitAlarm(isFrost ? FROZEN : WARM, 50);
    }

    private void awaitAlarm(double value, int minutes) {
        phones.read(Phones.DEPUTY);
        probes.replaceAll((id, before) -> value);
        pass(minutes);
        for (String person : List.of(Phones.OWNER, Phones.DEPUTY)) {
            List<Phones.Message> read = phones.read(person);
            assertTrue(read.stream().anyMatch(message -> message.isLoud() && message.text().contains(" at " + (int) value + " °C")),
                    context + ": at " + value + " °C the " + person + " got " + read);
        }
    }

    private void pass(long minutes) {
        for (int i = 0; i < minutes; i++) {
            g.record("a", "room", g.wall("a"), Rule.TEMPERATURE, 20);
            probes.forEach((id, value) -> {
                g.record(id, id, g.wall(id), Rule.TEMPERATURE, value);
                g.record(id, id, g.wall(id), "humidity_pct", humidity);
            });
            g.settle();
            if (random.nextInt(100) == 0) {
                restart();
            }
            g.run(MINUTE);
        }
    }

    private void restart() {
        if (random.nextBoolean()) {
            g.freeze("a", "b", "c");
            g.start("a", "b", "c");
        } else {
            String watcher = g.member("a").logbook.roster().members().get(0);
            g.kill(watcher);
            g.start(watcher);
        }
    }
}
