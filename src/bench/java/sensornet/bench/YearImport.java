package sensornet.bench;

import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Measures {@code peer import} of a year's file into a group of three, and then a new host's initial sync of that year. */
final class YearImport {
    static final String SECTION = "import";
    static final String IMPORT = "import of a year";
    static final String COPY = "new host's copy";

    private static final int PEERS = 3;
    private static final int LIMIT_SECONDS = 240;
    private static final int POLL_MILLIS = 20;
    /** All sensors have a row at this interval. */
    private static final int STEP_MINUTES = 10;

    private final Group group;

    private YearImport(Group group) {
        this.group = group;
    }

    static void run(Results results, Scale scale) throws Exception {
        Path file = Bench.dir.resolve("year.csv");
        long rows = write(file, scale.yearMinutes());
        Map<Contender, Timings> all = new LinkedHashMap<>();
        Bench.products().forEach(product -> all.put(product, new Timings()));
        for (int round = 0; round < scale.rounds(); round++) {
            for (Contender product : all.keySet()) {
                Machine.sync();
                Machine.holdMemory(scale);
                try (Group group = new Group(product, PEERS + 1)) {
                    results.speed.around(SECTION, round, product.name, () -> new YearImport(group).measure(file, rows, all.get(product)));
                }
                Bench.say("%s %s: %s", SECTION, product.name, all.get(product).latest());
            }
        }
        all.forEach((product, timings) -> timings.record(results, SECTION, product.name));
    }

    /** Returns the number of rows. */
    private static long write(Path file, int minutes) throws IOException {
        Random random = new Random(1);
        long rows = 0;
        try (Writer out = Files.newBufferedWriter(file)) {
            out.write("timestamp,sensor_id,temperature_c\n");
            for (int minute = 0; minute < minutes; minute += STEP_MINUTES) {
                String time = YearRecord.START.plusSeconds(60L * minute).toString();
                for (String sensor : YearRecord.SENSORS) {
                    out.write(time + "," + sensor + "," + BigDecimal.valueOf(300 + random.nextInt(300), 2) + "\n");
                    rows++;
                }
            }
        }
        return rows;
    }

    private void measure(Path file, long rows, Timings timings) throws Exception {
        for (int i = 0; i < PEERS; i++) {
            start(i);
        }
        group.awaitView();
        List<String> command = group.contender.subcommand("import", file.toString(), "--peer", "127.0.0.1:" + group.ports.get(0),
                "--data-dir", group.base.resolve("data").toString());
        timings.time(IMPORT, () -> group.runCommand(command));
        timings.time(COPY, () -> {
            Node joiner = start(PEERS);
            WaitUntil.until("whole year at the new host", LIMIT_SECONDS, () -> {
                joiner.checkAlive();
                Thread.sleep(POLL_MILLIS);
                return csvBytes(joiner) >= csvBytes(group.nodes.get(0));
            });
        });
        Flood.verify(group.nodes, YearRecord.SENSORS, rows);
    }

    private Node start(int index) throws IOException {
        return group.start(index, List.of(Bench.HEAP), List.of("--keep-data", "--http-port", group.ports.get(index).toString()));
    }

    private static long csvBytes(Node node) {
        return YearRecord.SENSORS.stream().mapToLong(sensor -> node.csv(sensor).toFile().length()).sum();
    }
}
