package sensornet.process.stored;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import sensornet.process.stored.Expectation.Match;

/**
 * So many imports that the old ones are folded into one logbook entry. The first three have one row each, and the second is undone.
 * Release 0.4.0 leaves the folding to the current build. Later releases fold, and must restore the second import in order to undo it.
 */
final class ManyImports implements Scenario {
    static final Question ROWS = Question.of("/export?sensor=logger&from=2024-01-01&to=2024-01-05&time-zone=UTC", "csv", "time");
    private static final int EMPTY_IMPORTS = 810;

    @Override
    public String name() {
        return "imports";
    }

    @Override
    public boolean isStoredFor(Release release) {
        return release.is("0.4.0", "0.5.0") || release.isAtLeast("0.15.0");
    }

    /** Undoes the import of the row of that day in January 2024. */
    static void undo(StoredHost host, int day) throws IOException {
        String listed = Question.of("/imports", ".imports", "id from").ask(host).stream().filter(line -> line.endsWith(time(day)))
                .findFirst().orElseThrow(() -> new AssertionError("the import of day " + day + " is not listed"));
        host.post("/import/undo", "{'id':'" + listed.split(" ")[0] + "'}");
    }

    private static String time(int day) {
        return "2024-01-0" + day + "T12:00:00Z";
    }

    @Override
    public void write(Recording recording) throws IOException {
        StoredHost host = recording.start(StoredHost.ID, List.of());
        for (int day = 1; day <= 3; day++) {
            Files.writeString(recording.folder().resolve("day.csv"), "timestamp,sensor_id,temperature_c\n" + time(day) + ",logger,5\n");
            recording.run(host, List.of("import", "day.csv"));
        }
        // An import that stops before its first row leaves only its declaration, and takes a hundredth of the time.
        for (int i = 0; i < EMPTY_IMPORTS; i++) {
            host.post("/import/declare", "import\nother,0,1");
        }
        undo(host, 2);
        recording.expect(host, Match.EXACTLY, ROWS);
        recording.expectSome(host, Question.of("/imports", ".imports", "id at by sensors from can_undo undone"), "logger");
        host.stop();
    }
}
