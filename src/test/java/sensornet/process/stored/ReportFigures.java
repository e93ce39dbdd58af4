package sensornet.process.stored;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntSupplier;
import sensornet.process.stored.Expectation.Match;

/** A report that somebody has signed must come out the same after an upgrade, for irregular probes and for cleanly replaced ones. */
final class ReportFigures implements Scenario {
    private static final Instant FIRST = Instant.parse("2025-06-01T18:00:00Z");
    private static final int SECONDS = 54 * 3_600;
    private static final String PERIOD = "from=2025-06-02&to=2025-06-04&time-zone=Europe/Berlin";

    @Override
    public String name() {
        return "figures";
    }

    @Override
    public boolean isStoredFor(Release release) {
        return release.is("0.6.0");
    }

    @Override
    public void write(Recording recording) throws IOException {
        StoredHost host = recording.start(StoredHost.ID, List.of());
        host.record(lines());
        for (String id : List.of("old", "new", "newest")) {
            host.post("/name", "{'sensor':'" + id + "','name':'Replaced'}");
        }
        host.post("/alarms/add", "{'rule':'* above -18.2 for 20m'}");
        host.post("/note", "{'sensor':'Replaced','text':'bench','exclude':true,'from':'2025-06-03T10:00:00Z','to':'2025-06-03T11:00:30Z'}");
        host.await("/report?format=csv&" + PERIOD, ",new newest old,");
        recording.expect(host, Match.EXACTLY, Question.text("/report?format=csv&" + PERIOD));
        recording.expect(host, Match.EXACTLY, Question.text("/export?every=1h&stat=time-mean,mean,count&" + PERIOD));
        recording.expect(host, Match.EXACTLY, Question.reportHash("/report?" + PERIOD));
        host.stop();
    }

    private static List<String> lines() {
        Random random = new Random(1);
        List<String> lines = new ArrayList<>();
        Probes probes = (id, from, to, pause) -> {
            for (int second = from; second < to; second += pause.getAsInt()) {
                lines.add("DATA|" + id + "|" + FIRST.plusSeconds(second) + "|" + random.nextInt(-220, -180) / 10.0 + "||");
            }
        };
        probes.add("wired", 0, SECONDS, () -> 300);
        probes.add("outages", 0, SECONDS, () -> random.nextInt(150) == 0 ? random.nextInt(200, 20_000) : 120);
        probes.add("radio", 0, SECONDS, () -> 114 * (1 + (int) -Math.log(random.nextDouble())));
        probes.add("bursts", 0, SECONDS, () -> lines.size() % 5 == 0 ? 900 : 2);
        probes.add("changes", 0, SECONDS, () -> random.nextBoolean() ? 1_800 : random.nextInt(10, 1_800));
        probes.add("old", 0, SECONDS / 3, () -> 300);
        probes.add("new", SECONDS / 3, 2 * SECONDS / 3, () -> 60);
        probes.add("newest", 2 * SECONDS / 3 + 7_200, SECONDS, () -> 120);
        return lines;
    }

    private interface Probes {
        void add(String id, int fromSecond, int toSecond, IntSupplier pauseSeconds);
    }
}
