package sensornet.sensor.shared;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.sensor.shared.ModelGroup.ModelRow;

/** Three receivers that each miss 30 % of the messages, and hear the others up to 200 ms apart. */
@Tag("long")
class HeardModelTest {
    private static final int SEEDS = 20;
    private static final int MESSAGES = 200;
    private static final List<Long> INTERVALS = List.of(1_000L, 15_000L);
    /** A freezer's values hardly change, which is the hard case. */
    private static final List<IntFunction<String>> VALUES = List.of(n -> "-80", n -> "" + n);

    private static final class Receiver implements ModelGroup.ModelHost {
        final Set<Integer> heard = new TreeSet<>();
        private final String id;
        private final ModelGroup group;
        private final HeldCopies<ModelRow> held;
        private long planned = -1;

        Receiver(String id, ModelGroup group) {
            this.id = id;
            this.group = group;
            held = new HeldCopies<>(id);
            group.add(id, this);
        }

        void hear(String value, int message) {
            ModelRow row = group.measure(id, value, message);
            heard.add(message);
            held.heard(new MessageKey(value), row.seen().timestamp(), row, group.now());
            release();
        }

        private void release() {
            if (group.isAlive(id)) {
                held.release(group.now()).forEach(group::submit);
                if (held.due() != Long.MAX_VALUE && held.due() != planned) {
                    planned = held.due();
                    group.at(planned, this::release);
                }
            }
        }

        @Override
        public void view(List<String> members) {
            held.receivers(members);
            release();
        }

        @Override
        public void committed(ModelRow row) {
            held.committed(row.seen(), new MessageKey(row.value()), group.now());
            release();
        }
    }

    @Test
    void groupWithoutFaultsRecordsEachReceivedMessageExactlyOnce() {
        assertEquals(0, assertNoLossAndCountMaxDuplicates(group -> { }));
    }

    @Test
    void hostFailureLosesNoMessageThatARunningHostReceived() {
        assertTrue(assertNoLossAndCountMaxDuplicates(group -> group.kill(ModelGroup.HOSTS.get(group.random.nextInt(3)))) <= 10);
    }

    @Test
    void stalledCommitsLoseNoMessageAndCauseFewDuplicates() {
        assertTrue(assertNoLossAndCountMaxDuplicates(group -> group.stall(300 + group.random.nextInt(5_000))) <= 16);
    }

    @Test
    void partitionAndMergeCauseDuplicatesButLoseNoMessage() {
        int doubled = assertNoLossAndCountMaxDuplicates(group -> {
            group.cut(ModelGroup.HOSTS.get(group.random.nextInt(3)));
            group.at(group.now() + 60_000 + group.random.nextInt(15_000), group::heal);
        });
        assertTrue(doubled > 20 && doubled < 100, "doubled: " + doubled);
    }

    @Test
    void twoDoorOpeningsAreBothRecordedIfOneHostReceivedBoth() {
        for (int seed = 0; seed < 500; seed++) {
            ModelGroup group = new ModelGroup(seed);
            List<Receiver> receivers = receivers(group);
            long pause = group.random.nextInt(3_000);
            int sure = group.random.nextInt(3);
            for (int i = 0; i < 3; i++) {
                Receiver receiver = receivers.get(i);
                long delay = group.random.nextInt(200);
                for (int opening = 0; opening < 2; opening++) {
                    int message = opening;
                    if (i == sure || group.random.nextDouble() >= 0.3) {
                        group.at(delay + opening * pause, () -> receiver.hear("open", message));
                    }
                }
            }
            group.runUntil(10_000);
            // Openings less than a step apart may be paired wrongly, which can only add a row.
            assertTrue(group.record.size() == 2 || (pause < HeldCopies.STEP_MS && group.record.size() == 3),
                    "seed " + seed + ": " + group.record);
        }
    }

    /** Checks that nothing is lost, and returns the most surplus rows of any run. */
    private static int assertNoLossAndCountMaxDuplicates(Consumer<ModelGroup> fault) {
        int most = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            for (long interval : INTERVALS) {
                for (IntFunction<String> values : VALUES) {
                    most = Math.max(most, run(seed, interval, values, fault));
                }
            }
        }
        return most;
    }

    private static int run(int seed, long interval, IntFunction<String> values, Consumer<ModelGroup> fault) {
        ModelGroup group = new ModelGroup(seed);
        List<Receiver> receivers = receivers(group);
        for (int n = 0; n < MESSAGES; n++) {
            int message = n;
            for (Receiver receiver : receivers) {
                if (group.random.nextDouble() >= 0.3) {
                    group.at(n * interval + group.random.nextInt(200), () -> receiver.hear(values.apply(message), message));
                }
            }
        }
        group.at(100 * interval + group.random.nextInt(3_000), () -> fault.accept(group));
        group.runUntil(MESSAGES * interval + 60_000);
        Map<Integer, Integer> rows = new HashMap<>();
        group.record.forEach(row -> rows.merge(row.message(), 1, Integer::sum));
        Set<Integer> lost = new TreeSet<>();
        receivers.stream().filter(receiver -> group.isAlive(receiver.id)).forEach(receiver -> lost.addAll(receiver.heard));
        lost.removeAll(rows.keySet());
        assertEquals(Set.of(), lost, "seed " + seed + ", interval " + interval + ", values " + values.apply(1));
        return group.record.size() - rows.size();
    }

    private static List<Receiver> receivers(ModelGroup group) {
        return ModelGroup.HOSTS.stream().map(id -> new Receiver(id, group)).toList();
    }
}
