package sensornet.sensor.shared;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.Consumer;

/** Three hosts with wrong clocks on virtual time, and a record that commits after a moment, stalls, splits and merges. */
final class ModelGroup {
    static final List<String> HOSTS = List.of("a", "b", "c");

    /** @param message which measurement it is, which no host can see */
    record ModelRow(SeenRow seen, String value, int message, long measured) {
    }

    /** A host under test. */
    interface ModelHost {
        void view(List<String> members);

        void committed(ModelRow row);
    }

    private record Due(long at, long order, Runnable action) {
    }

    final Random random;
    /** What was committed, on any side. */
    final List<ModelRow> record = new ArrayList<>();
    private final PriorityQueue<Due> queue = new PriorityQueue<>(Comparator.comparingLong(Due::at).thenComparingLong(Due::order));
    private final Map<String, ModelHost> hosts = new HashMap<>();
    private final Map<String, Long> clockErrors = new HashMap<>();
    private final Map<String, Long> toldAt = new HashMap<>();
    private final List<String> living = new ArrayList<>(HOSTS);
    private final List<Runnable> backlog = new ArrayList<>();
    private String cutOff = "";
    private long committedAt;
    private long order;
    private long now;

    ModelGroup(long seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        HOSTS.forEach(host -> clockErrors.put(host, random.nextBoolean() ? random.nextLong(-86_400_000, 86_400_000)
                : 1_000L * random.nextInt(-15, 16)));
    }

    void add(String id, ModelHost host) {
        hosts.put(id, host);
        host.view(HOSTS);
    }

    long now() {
        return now;
    }

    boolean isAlive(String host) {
        return living.contains(host);
    }

    void at(long time, Runnable action) {
        queue.add(new Due(Math.max(now, time), order++, action));
    }

    void runUntil(long end) {
        while (!queue.isEmpty() && queue.peek().at <= end) {
            Due next = queue.poll();
            now = next.at;
            next.action.run();
        }
        now = end;
    }

    /** A reading that the host takes now. */
    ModelRow measure(String host, String value, int message) {
        long millis = 1_800_000_000_000L + now + clockErrors.get(host);
        return new ModelRow(new SeenRow(host, "s", Instant.ofEpochMilli(millis).plusNanos(1).toString(), millis), value, message, now);
    }

    void submit(ModelRow row) {
        committedAt = Math.max(committedAt, now + 2 + random.nextInt(40));
        at(committedAt, () -> {
            String origin = row.seen().host();
            if (isAlive(origin)) {
                record.add(row);
                for (String host : living) {
                    if (side(origin).contains(host)) {
                        tell(host, h -> h.committed(row));
                    } else {
                        backlog.add(() -> tell(host, h -> h.committed(row)));
                    }
                }
            }
        });
    }

    /** Nothing is committed for so long, although the view stays. */
    void stall(long millis) {
        committedAt = Math.max(committedAt, now + millis);
    }

    void kill(String host) {
        living.remove(host);
        stall(random.nextInt(3_000));
        at(committedAt, this::newViews);
    }

    /** The views change only when the heartbeats have timed out. */
    void cut(String host) {
        cutOff = host;
        stall(20_000);
        at(committedAt, this::newViews);
    }

    /** Each host gets the other side's rows at once, and all end with the same row. */
    void heal() {
        cutOff = "";
        newViews();
        backlog.forEach(Runnable::run);
        backlog.clear();
        ModelRow last = record.get(record.size() - 1);
        living.forEach(host -> tell(host, h -> h.committed(last)));
    }

    private void newViews() {
        for (String host : living) {
            List<String> members = side(host);
            tell(host, h -> h.view(members));
        }
    }

    private List<String> side(String host) {
        return living.stream().filter(other -> other.equals(cutOff) == host.equals(cutOff)).toList();
    }

    private void tell(String host, Consumer<ModelHost> news) {
        at(toldAt.merge(host, now + random.nextInt(15), Math::max), () -> {
            if (isAlive(host)) {
                news.accept(hosts.get(host));
            }
        });
    }
}
