package sensornet.http;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import sensornet.query.SensorHistory;

/**
 * Collects the parts of a history, and passes on an empty one only where the sensor had an outage. A chart breaks its line at each
 * empty part, so a sensor that reports less often than the parts are long would be drawn as loose dots. Not thread-safe.
 */
final class OutageParts implements SensorHistory.Sink {
    /** An outage is longer than so many usual intervals. */
    private static final int INTERVALS = 3;

    private record Part(long time, long count, double mean, double min, double max) {
    }

    private final List<Part> parts = new ArrayList<>();

    @Override
    public void part(long time, long count, double mean, double min, double max) {
        parts.add(new Part(time, count, mean, min, max));
    }

    /** Passes on the parts with values, and the first empty part of each outage between them. */
    void passTo(SensorHistory.Sink sink) {
        int[] filled = IntStream.range(0, parts.size()).filter(i -> parts.get(i).count() > 0).toArray();
        int[] distances = IntStream.range(1, filled.length).map(i -> filled[i] - filled[i - 1]).sorted().toArray();
        // Not the median: the parts of a burst are close together, and the pauses between bursts are usual too.
        int usual = distances.length == 0 ? 1 : distances[(distances.length - 1) * 4 / 5];
        for (int i = 0; i < filled.length; i++) {
            if (i > 0 && filled[i] - filled[i - 1] > INTERVALS * usual) {
                pass(parts.get(filled[i - 1] + 1), sink);
            }
            pass(parts.get(filled[i]), sink);
        }
    }

    private static void pass(Part part, SensorHistory.Sink sink) {
        sink.part(part.time(), part.count(), part.mean(), part.min(), part.max());
    }
}
