package sensornet.bench;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import sensornet.embed.EmbeddedPeer;
import sensornet.feed.CommittedReading;
import sensornet.model.payload.Times;

/**
 * Passes each line of standard input to {@link EmbeddedPeer#submit}, and follows the whole group's readings. Takes a peer's options, and
 * then a {@link NumberType}. It also runs with the jars of earlier releases, so it may use only the API of 0.13.0.
 */
final class SubmittingProgram {
    private static final int FIRST_VALUE = 3;

    private SubmittingProgram() {
    }

    public static void main(String[] args) throws Exception {
        NumberType type = NumberType.valueOf(args[args.length - 1]);
        EmbeddedPeer peer = EmbeddedPeer.start(Arrays.copyOf(args, args.length - 1));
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
            submit(peer, type, line.split("\\|"));
        }
        peer.stopped().join();
    }

    private static void submit(EmbeddedPeer peer, NumberType type, String[] fields) throws InterruptedException {
        Map<String, Number> values = new HashMap<>();
        for (int i = FIRST_VALUE; i < fields.length; i++) {
            int equals = fields[i].indexOf('=');
            String name = equals < 0 ? CommittedReading.USUAL.get(i - FIRST_VALUE) : fields[i].substring(0, equals);
            values.put(name, type.parse(fields[i].substring(equals + 1)));
        }
        byte[] time = fields[2].getBytes(StandardCharsets.US_ASCII);
        peer.submit(fields[1], Instant.ofEpochMilli(Times.millis(time, 0, time.length)), values);
    }
}
