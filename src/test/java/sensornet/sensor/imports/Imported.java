package sensornet.sensor.imports;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import sensornet.sensor.imports.file.InputFile;
import sensornet.sensor.imports.plan.FilePlanner;
import sensornet.sensor.imports.plan.ImportOptions;
import sensornet.sensor.imports.plan.OpenQuestions;
import sensornet.sensor.imports.plan.TablePlan;
import sensornet.sensor.imports.send.RowSpool;

/** What a file gives, without a peer. */
record Imported(List<RowSpool.Entry> rows, List<TablePlan> plans) {
    static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");

    /** @param options each as {@code --name=value} or {@code --flag} */
    static Imported of(Path path, List<String> options) throws IOException, OpenQuestions {
        ImportOptions given = ImportOptions.NONE;
        for (String option : options) {
            int equals = option.indexOf('=');
            given = equals < 0 ? given.with(option, "") : given.with(option.substring(0, equals), option.substring(equals + 1));
        }
        try (InputFile file = new InputFile(path, (done, all) -> { }); RowSpool spool = new RowSpool()) {
            FilePlanner planner = new FilePlanner(given, spool, NOW);
            List<TablePlan> plans;
            try {
                plans = planner.convert(String.valueOf(path.getFileName()),
                        file.sheets(given.separator(), given.loneDash(), given.encoding()));
            } finally {
                planner.planSoFar(); // the command prints it with each refusal
            }
            List<RowSpool.Entry> rows = new ArrayList<>();
            spool.read(rows::add);
            return new Imported(rows, plans);
        }
    }

    /** The payloads without their first word. */
    List<String> lines() {
        return rows.stream().map(row -> row.appendTo(new StringBuilder()).substring("DATA|".length())).toList();
    }
}
