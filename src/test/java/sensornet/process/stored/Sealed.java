package sensornet.process.stored;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sensornet.process.Await;
import sensornet.process.Commands;
import sensornet.process.stored.Expectation.Match;

/**
 * A journal so long that its first readings are only in a sealed file. That takes over 16 MiB, so the rows have long column names and
 * constant values, which compress well, and only some releases store it.
 */
final class Sealed implements Scenario {
    private static final int ROWS = 9_000;
    private static final int COLUMNS = 60;

    @Override
    public String name() {
        return "sealed";
    }

    @Override
    public boolean isStoredFor(Release release) {
        return release.is("0.2.0") || release.isAtLeast("0.15.0");
    }

    @Override
    public void write(Recording recording) throws IOException {
        StoredHost host = recording.start(StoredHost.ID, List.of());
        String fields = IntStream.range(10, 10 + COLUMNS).mapToObj(n -> "a".repeat(44) + n + "=1").collect(Collectors.joining("|"));
        host.record(List.of("DATA|first|2025-06-01T00:00:00Z|1.5||", "DATA|first|2025-06-01T00:01:00Z|2.5|40|"));
        host.record(Collections.nCopies(ROWS, "DATA|wide|2025-06-02T00:00:00Z||||" + fields));
        Await.until("the journal no longer has the first rows", () -> !journal(host).contains("|first|"));
        recording.expect(host, Match.EXACTLY, Question.text("/readings?identity&limit=2"));
        host.stop();
    }

    private static String journal(StoredHost host) {
        return Commands.text(host.directory().resolve("journal"));
    }
}
