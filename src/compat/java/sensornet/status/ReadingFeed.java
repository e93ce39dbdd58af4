package sensornet.status;

import java.io.IOException;
import java.util.List;
import sensornet.feed.CommittedReading;

/** @deprecated the class of release 0.2.0; use {@link sensornet.client.ReadingFeed} */
@Deprecated
public final class ReadingFeed {
    public static final String REACHED = sensornet.client.ReadingFeed.REACHED;
    public static final String FROM = sensornet.client.ReadingFeed.FROM;
    public static final String VIEW = sensornet.client.ReadingFeed.VIEW;

    private final sensornet.client.ReadingFeed target;

    public interface Sink {
        void row(String[] row, String origin, long n, String position) throws IOException;

        default void view(String name) {
        }

        void pause() throws IOException;

        void changed(long sequence) throws IOException;

        default void missed(long first) throws IOException {
        }
    }

    public ReadingFeed(HttpText asker, ReadingProgress progress, long first, boolean allPositions, Sink sink) {
        target = new sensornet.client.ReadingFeed(asker.client(), progress.target, progress, first, allPositions,
                new sensornet.client.ReadingFeed.Sink() {
                    @Override
                    public void reading(CommittedReading reading, String position) throws IOException {
                        sink.row(RowFormat.row(reading), reading.origin(), reading.counter(), position);
                    }

                    @Override
                    public void view(String name) {
                        sink.view(name);
                    }

                    @Override
                    public void pause() throws IOException {
                        sink.pause();
                    }

                    @Override
                    public void changed(long sequence) throws IOException {
                        sink.changed(sequence);
                    }

                    @Override
                    public void missed(long next) throws IOException {
                        sink.missed(next);
                    }
                });
    }

    public void read(String peer, String question) throws IOException {
        try {
            target.read(peer, question);
        } catch (IOException e) {
            throw HttpText.asBefore(e);
        }
    }

    public List<String> further() {
        return target.further();
    }
}
