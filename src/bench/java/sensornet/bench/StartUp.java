package sensornet.bench;

import java.util.List;

/** From the start of one more process until it is a member: how long, and how much processor time it takes for that. And of three at once. */
final class StartUp {
    private record Start(double seconds, double cpuSeconds) {
    }

    private StartUp() {
    }

    static void run(Results results, Scale scale) throws Exception {
        List<Contender> all = List.of(Contender.OURS, Contender.OURS_INSTALLED, Contender.FLOOR);
        double[][] seconds = new double[all.size()][scale.starts()];
        double[][] cpu = new double[all.size()][scale.starts()];
        double[][] together = new double[all.size()][scale.starts()];
        // In turn, so that whatever else the machine does hits everybody alike.
        for (int i = 0; i < scale.starts(); i++) {
            for (int c = 0; c < all.size(); c++) {
                Start start = oneMore(all.get(c));
                seconds[c][i] = start.seconds;
                cpu[c][i] = start.cpuSeconds;
                together[c][i] = threeAtOnce(all.get(c));
            }
        }
        for (int c = 0; c < all.size(); c++) {
            String name = all.get(c).name;
            results.put("start", name, "until a member", "s", Stats.median(seconds[c]));
            results.put("start", name, "cpu", "s", Stats.median(cpu[c]));
            results.put("start", name, "three at once", "s", Stats.median(together[c]));
            Bench.say("start %s: %.2f s, %.2f s of processor time; three at once %.2f s", name, Stats.median(seconds[c]), Stats.median(cpu[c]),
                    Stats.median(together[c]));
        }
    }

    private static Start oneMore(Contender c) throws Exception {
        int before = c == Contender.FLOOR ? 0 : 1; // nobody can join bare sockets
        try (Group group = new Group(c, before + 1, Bench.HEAP)) {
            if (before == 1) {
                group.start(0);
                group.awaitView();
            }
            long start = System.nanoTime();
            Node node = group.start(before);
            group.awaitView(List.of(node), group.ids);
            return new Start((System.nanoTime() - start) / 1e9, node.cpuSeconds());
        }
    }

    private static double threeAtOnce(Contender c) throws Exception {
        long start = System.nanoTime();
        try (Group group = Group.started(c, 3, Bench.HEAP)) {
            return (System.nanoTime() - start) / 1e9;
        }
    }
}
