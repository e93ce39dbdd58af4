package sensornet.process.stored;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import sensornet.process.Await;
import sensornet.process.stored.Expectation.Match;

/** A journal of format 3, whose first readings have expired. The test opens it without {@code --keep-for}, so the rest stays. */
final class Expired implements Scenario {
    private static final int ROWS = 10;

    @Override
    public String name() {
        return "expired";
    }

    @Override
    public boolean isStoredFor(Release release) {
        return release.isAtLeast("0.2.0");
    }

    @Override
    public void write(Recording recording) throws IOException {
        StoredHost host = recording.start(StoredHost.ID, List.of("--keep-for", "10d"));
        host.record(lines(Recording.START.minus(Duration.ofDays(30))));
        host.process().feed(lines(Recording.START.minus(Duration.ofHours(1))));
        host.await("/readings?from=" + 2 * ROWS, "attic");
        Await.until("the old rows expire", () -> host.process().csv().rowCount() == ROWS);
        recording.expect(host, Match.EXACTLY, Question.text("/readings?identity"));
        host.stop();
    }

    private static List<String> lines(Instant first) {
        return IntStream.range(0, ROWS).mapToObj(n -> "DATA|attic|" + first.plusSeconds(60L * n) + "|2" + n + "|||co2_ppm=40" + n).toList();
    }
}
