package sensornet.monitor.query;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import sensornet.feed.RowMask;

/** Queries whole CSV files, for tests that have no catalog and no undone imports. */
public final class Histories {
    private Histories() {
    }

    public static SensorHistory of(Path directory) {
        return new SensorHistory(directory, sensor -> RowMask.NONE);
    }

    static Selection wholeFile(String id) {
        return new Selection(List.of(id), List.of(), Map.of(), Map.of(), List.of());
    }

    static void ask(SensorHistory history, SensorHistory.Question question, long waitMs, SensorHistory.Sink sink) throws IOException {
        history.ask(question, wholeFile(question.sensor()), waitMs, sink);
    }
}
