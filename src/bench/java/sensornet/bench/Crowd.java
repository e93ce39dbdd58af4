package sensornet.bench;

import java.util.ArrayList;
import java.util.List;

/** Many peers on one machine: do they become one group, what does a reading cost each, and what if a third of them is killed at once? */
final class Crowd {
    private static final int SOURCES = 3;
    private static final int PER_SECOND = 200;
    private static final long BETWEEN_STARTS_MS = 1_000;
    private static final int LIMIT_SECONDS = 60;
    private static final String[] SMALL = {"-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"};

    private Crowd() {
    }

    static void run(Results results, Scale scale) throws Exception {
        for (int size : scale.crowds()) {
            try (Group group = new Group(Contender.OURS, size, SMALL)) {
                for (int i = 0; i < size; i++) {
                    Thread.sleep(BETWEEN_STARTS_MS); // one start takes two processors nearly this long
                    group.start(i);
                }
                double listening = awaitListening(group.nodes);
                double together = listening + awaitView(group.nodes);
                double cpuUntilThen = group.cpuSeconds() / size;
                double reading = cpuMicros(group, scale.latencyFastSeconds());
                double after = killThird(group);
                String row = size + " peers";
                results.put("crowd", row, "one view after the last start", "s", together);
                results.put("crowd", row, "of that, until all listen", "s", listening);
                results.put("crowd", row, "cpu of a peer until then", "s", cpuUntilThen);
                results.put("crowd", row, "cpu of a member", "us", reading);
                results.put("crowd", row, "one view after a third was killed", "s", after);
                Bench.say("crowd of %d: all listen after %.1f s, one view after %.1f s; %.0f us a reading and peer; after a third was killed %.1f s",
                        size, listening, together, reading, after);
            }
        }
    }

    /** Seconds. Before a peer listens, it is still starting, and the group can do nothing for it. */
    private static double awaitListening(List<Node> nodes) throws Exception {
        long start = System.nanoTime();
        for (Node node : nodes) {
            WaitUntil.until(node.id + " listens", LIMIT_SECONDS, () -> {
                node.checkAlive();
                return node.listensAt() != null;
            });
        }
        return (System.nanoTime() - start) / 1e9;
    }

    /** Seconds. Looks seldom, because reading so many logs takes a while. */
    private static double awaitView(List<Node> members) throws Exception {
        List<String> ids = members.stream().map(n -> n.id).sorted().toList();
        long start = System.nanoTime();
        while (true) {
            List<Node.View> views = new ArrayList<>();
            for (Node node : members) {
                node.checkAlive();
                views.add(node.view());
            }
            double seconds = (System.nanoTime() - start) / 1e9;
            if (views.stream().distinct().count() == 1 && views.get(0) != null
                    && views.get(0).members().stream().sorted().toList().equals(ids)) {
                return seconds;
            }
            if (seconds > LIMIT_SECONDS) {
                throw new IllegalStateException("no view of " + members.size() + " after " + LIMIT_SECONDS + " s");
            }
            Thread.sleep(50);
        }
    }

    /** Of one member, more than it takes without readings. */
    private static double cpuMicros(Group group, int seconds) throws Exception {
        double atStart = group.cpuSeconds();
        Thread.sleep(1_000L * seconds);
        double idle = group.cpuSeconds() - atStart;
        List<Paced> feeds = new ArrayList<>();
        for (int i = 0; i < SOURCES; i++) {
            feeds.add(new Paced(group.nodes.get(i), i, PER_SECOND, (double) i / SOURCES));
        }
        double before = group.cpuSeconds();
        Thread.sleep(1_000L * seconds);
        double busy = group.cpuSeconds() - before;
        int fed = 0;
        for (Paced feed : feeds) {
            fed += feed.finish();
        }
        return (busy - idle) / group.nodes.size() / fed * 1e6;
    }

    /** The leader is among them. Returns the seconds until the others are one group. */
    private static double killThird(Group group) throws Exception {
        int leader = group.leader(group.nodes.get(0));
        List<Node> killed = new ArrayList<>();
        List<Node> living = new ArrayList<>();
        for (int i = 0; i < group.nodes.size(); i++) {
            (i % 3 == leader % 3 && killed.size() < Math.max(1, 3 * group.nodes.size() / 10) || i == leader ? killed : living)
                    .add(group.nodes.get(i));
        }
        killed.forEach(Node::signalKill);
        double seconds = awaitView(living);
        killed.forEach(Node::kill);
        return seconds;
    }
}
