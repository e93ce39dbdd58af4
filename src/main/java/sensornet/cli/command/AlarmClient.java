package sensornet.cli.command;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import sensornet.cli.UsageException;
import sensornet.client.HttpText;
import sensornet.json.JsonReader;

/** Asks about alarms. Every member knows those of the whole group, so one answer is enough. */
final class AlarmClient {
    private static final int MOST_BYTES = 16 << 20;
    private static final String REFUSED = " answers with status 400: ";
    private static final String UNKNOWN_PATH = " answers with status 404";

    /** None of the peers runs a release with alarms. */
    static final class TooOld extends IOException {
        private static final long serialVersionUID = 1;

        TooOld() {
            super("the peers that answer run a release without alarms: upgrade them");
        }
    }

    private AlarmClient() {
    }

    /**
     * The first answer of these peers, in their order.
     *
     * @throws UsageException the peer refuses the question
     */
    static String get(HttpText client, List<String> peers, String path, int limitMs) throws UsageException, IOException {
        IOException failure = new TooOld();
        for (String peer : peers) {
            try {
                return client.get(peer, path, limitMs, MOST_BYTES);
            } catch (IOException e) {
                String line = String.valueOf(e.getMessage());
                if (line.contains(REFUSED)) {
                    throw new UsageException(line.substring(line.indexOf(REFUSED) + REFUSED.length()));
                }
                failure = line.contains(UNKNOWN_PATH) ? failure : e;
            }
        }
        throw failure;
    }

    /** What {@code reader} makes of the answer. */
    static <T> T read(String answer, Function<Map<?, ?>, T> reader) throws IOException {
        try {
            return reader.apply((Map<?, ?>) JsonReader.read(answer));
        } catch (RuntimeException e) { // of several kinds
            throw new IOException("the answer about alarms did not come from a peer", e);
        }
    }
}
