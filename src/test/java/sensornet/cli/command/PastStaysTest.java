package sensornet.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.cli.common.UsageException;
import sensornet.monitor.catalog.CatalogDesk;
import sensornet.replication.logbook.Edit;

/** What is done later changes no figure of a past period. Only what a sensor is called may change. */
@Tag("long")
class PastStaysTest {
    private static final Duration STEP = Duration.ofHours(1);
    private static final Instant FIRST_ROW = Instant.parse("2025-11-23T00:00:00Z");
    private static final Instant END = Instant.parse("2025-12-01T00:00:00Z");
    /** The last is new after the period. */
    private static final List<String> IDS = List.of("a", "b", "c", "d", "meter", "new");
    private static final List<String> NAMES = List.of("Freezer 1", "Freezer 2", "Spare", "Old", "a", "new");
    private static final List<String> PATTERNS = List.of("Freezer*", "S*", "*e*");
    private static final List<Duration> PAUSES = List.of(Duration.ofSeconds(3), Duration.ofMinutes(20), Duration.ofHours(30));

    private final List<String> done = new ArrayList<>();
    private final List<String> rules = new ArrayList<>();
    private ServedRecord record;
    private Random random;
    private Instant now;

    @Test
    void laterCommandsAndReadingsDoNotChangePastReportOrExportFigures(@TempDir Path dir) throws IOException, UsageException {
        for (int seed = Integer.getInteger("past.first", 0); seed < Integer.getInteger("past.seeds", 25); seed++) {
            try (ServedRecord served = new ServedRecord(dir.resolve("seed" + seed))) {
                record = served;
                random = new Random(seed);
                done.clear();
                rules.clear();
                liveThePeriod();
                List<String> before = figures();
                assertTrue(before.size() > 30, before::toString);
                done.add("THE PERIOD IS OVER");
                addLaterRows();
                for (int round = 0; round < 3; round++) {
                    commands(8, false);
                    List<String> after = figures();
                    assertEquals(List.of(), Stream.concat(before.stream().filter(row -> !after.contains(row)).limit(2),
                            after.stream().filter(row -> !before.contains(row)).limit(2).map("now "::concat)).toList(),
                            "seed " + seed + ":\n" + String.join("\n", done) + "\n");
                    assertEquals(before.size(), after.size());
                }
            }
        }
    }

    /** Each sensor has had its first rule, and all report beyond the period: a first rule and a successor are about the past. */
    private void liveThePeriod() throws IOException {
        for (String id : IDS.subList(0, IDS.size() - 1)) {
            record.fourth = id.equals("meter") ? "energy_kwh" : id.equals("d") ? "probe_c" : "co2_ppm";
            record.add(id, FIRST_ROW.toString(), STEP, 10 * 24, i -> id.equals("meter") ? "20,,," + (8_000 + i)
                    : (id.equals("d") ? ",,," : "") + (random.nextInt(30) - 25));
        }
        now = FIRST_ROW.minus(Duration.ofDays(20));
        record.change(now.toString(), "anna", Edit.put("rule", "* below -24", Map.of()));
        now = now.plus(Duration.ofDays(1));
        command("name a", desk -> desk.name("a", "Freezer 1"));
        addRule();
        now = FIRST_ROW;
        commands(random.nextInt(7), true);
        now = END.plus(Duration.ofDays(3));
    }

    private void addLaterRows() throws IOException {
        for (String id : IDS) {
            record.add(id, FIRST_ROW.plus(Duration.ofDays(10)).toString(), STEP, id.equals("new") ? 99 : random.nextInt(99), i -> "3,40");
        }
    }

    private void commands(int count, boolean isInPeriod) throws IOException {
        for (int i = 0; i < count; i++) {
            now = now.plus(pick(PAUSES));
            String sensor = pick(random.nextBoolean() ? IDS : NAMES);
            String some = random.nextBoolean() ? sensor : pick(PATTERNS);
            String name = pick(NAMES);
            long at = now.toEpochMilli();
            long from = (isInPeriod ? FIRST_ROW : END).plus(STEP.multipliedBy(random.nextInt(150))).toEpochMilli();
            switch (random.nextInt(isInPeriod ? 8 : 14)) {
                case 0, 1 -> command("name " + sensor + " " + name, desk -> desk.name(sensor, name));
                case 2 -> command("name --from-now " + sensor + " " + name, desk -> desk.name(sensor, name, id -> true));
                case 3 -> command("unname " + sensor, desk -> desk.removeName(sensor));
                case 4 -> addRule();
                case 5 -> removeRule();
                case 6, 7 -> command("note " + some, desk -> desk.note(some, "bench", from, from + 9 * STEP.toMillis(), true, at));
                case 8, 9 -> command("hide " + some, desk -> desk.hide(some, false));
                case 10 -> command("show " + some, desk -> desk.show(some));
                case 11 -> command("place " + some, desk -> desk.place(some, "Cellar"));
                case 12 -> command("unit", desk -> desk.set("unit", pick(List.of("C", "F"))));
                default -> record.change(now.toString(), "ben", Edit.put("calibration", pick(IDS), Map.of("offset", "1.5")),
                        Edit.put("retired", "attic", Map.of()));
            }
        }
    }

    private void addRule() {
        String rule = '"' + pick(pick(List.of(IDS, NAMES, PATTERNS))) + "\" above " + (random.nextInt(20) - 20);
        rules.add(rule);
        done.add(now + " add " + rule);
        record.change(now.toString(), "ben", Edit.put("rule", rule, Map.of()));
    }

    private void removeRule() {
        if (!rules.isEmpty()) {
            String rule = rules.remove(random.nextInt(rules.size()));
            done.add(now + " remove " + rule);
            record.change(now.toString(), "ben", Edit.remove("rule", rule));
        }
        if (random.nextBoolean()) {
            addRule(); // an edit
        }
    }

    private void command(String what, Function<CatalogDesk, CatalogDesk.Decision> command) throws IOException {
        try {
            record.command(now.toString(), command);
            done.add(now + " " + what);
        } catch (IllegalArgumentException refused) {
            // It names a sensor that does not exist now.
        }
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    /** The report's rows and the columns of two exports, without the sensors' names. */
    private List<String> figures() throws IOException, UsageException {
        String period = "--from 2025-11-24 --to 2025-12-01 --format csv";
        List<String> all = new ArrayList<>(record.run(new ReportCommand(), period.split(" ")).lines()
                .map(row -> row.replaceFirst(",[^,]*", "")).toList());
        for (String options : List.of(period, period + " --every 1d --stat mean,time-mean,max")) {
            List<List<String>> rows = record.run(new ExportCommand(), options.split(" ")).lines().skip(1)
                    .map(row -> List.of(row.split(",", -1))).toList();
            IntStream.range(0, rows.get(0).size())
                    .forEach(column -> all.add(rows.stream().map(row -> row.get(column)).collect(Collectors.joining(" "))));
        }
        return all;
    }
}
