package sensornet.bench;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import sensornet.embed.EmbeddedPeer;
import sensornet.feed.CommittedReading;
import sensornet.payload.Times;

/** Passes each line of standard input to {@link EmbeddedPeer#submit}, and follows the whole group's readings. Takes a peer's options. */
final class SubmittingProgram {
    private static final int FIRST_VALUE = 3;

    private SubmittingProgram() {
    }

    public static void main(String[] args) throws Exception {
        EmbeddedPeer peer = EmbeddedPeer.start(args);
        peer.onView(view -> System.out.println("Updated group view: leader=" + view.leader() + " members=" + view.members()));
        AtomicLong received = new AtomicLong();
        peer.onReading(1, reading -> {
            if (reading.sequence() != received.incrementAndGet()) {
                System.err.println("expected the reading " + received + ", but got " + reading);
                Runtime.getRuntime().halt(1);
            }
        });
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            submit(peer, line.split("\\|"));
        }
        peer.stopped().join();
    }

    /** A BigDecimal keeps the line's digits, so the CSV files get the size that the benchmark waits for. */
    private static void submit(EmbeddedPeer peer, String[] fields) throws InterruptedException {
        Map<String, BigDecimal> values = new HashMap<>();
        for (int i = FIRST_VALUE; i < fields.length; i++) {
            int equals = fields[i].indexOf('=');
            String name = equals < 0 ? CommittedReading.USUAL.get(i - FIRST_VALUE) : fields[i].substring(0, equals);
            values.put(name, new BigDecimal(fields[i].substring(equals + 1)));
        }
        byte[] time = fields[2].getBytes(StandardCharsets.US_ASCII);
        peer.submit(fields[1], Instant.ofEpochMilli(Times.millis(time, 0, time.length)), values);
    }
}
