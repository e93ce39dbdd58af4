package sensornet.bench;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Three peers, of which one that does not lead takes readings over HTTP: single ones of many devices, and batches beside the same lines on
 * its standard input. Batches run twice, and the second time counts. Single readings are measured in peers that have just started, where
 * Java mostly compiles, and again after a fixed number of requests.
 */
final class Devices {
    private static final int DEVICES = 100;
    /** Of each of the two kinds. Java's optimising compiler takes up a method after some 15,000 calls. */
    private static final int WARM_UP_REQUESTS = 40_000;
    private static final int BATCH_LINES = 5_000;
    private static final int SENDERS = 4;
    private static final int SENSORS_OF_A_SENDER = 5;
    private static final long FIRST_SECOND = 1_700_000_000;
    private static final int LIMIT_SECONDS = 30;

    private interface LineForm {
        String of(String sensor, long second);
    }

    private interface Sender {
        /** Returns how many readings it has sent. */
        long send(int number, DevicesClient client) throws Exception;
    }

    private final Group group;
    private final int port;
    private int passes;

    private Devices(Group group, int port) {
        this.group = group;
        this.port = port;
    }

    static void run(Results results, Scale scale) throws Exception {
        boolean isQuick = scale == Scale.QUICK;
        try (Group group = new Group(Contender.OURS, 3, Bench.HEAP)) {
            int port = group.ports.get(0);
            group.start(0, List.of(Bench.HEAP), List.of("--sensor", "listen:" + port));
            group.start(1);
            group.start(2);
            group.awaitView();
            Devices devices = new Devices(group, port);
            int seconds = isQuick ? 1 : 3;
            results.put("devices", "single, own time, fresh", "over HTTP", "/s", devices.singles(true, seconds, Long.MAX_VALUE));
            int warmUp = WARM_UP_REQUESTS / DEVICES / (isQuick ? 10 : 1);
            devices.singles(true, LIMIT_SECONDS, warmUp);
            devices.singles(false, LIMIT_SECONDS, warmUp);
            results.put("devices", "single, own time", "over HTTP", "/s", devices.singles(true, seconds, Long.MAX_VALUE));
            results.put("devices", "single, no time", "over HTTP", "/s", devices.singles(false, seconds, Long.MAX_VALUE));
            devices.batches(results, "batches, CSV", "/in", isQuick ? 10 : 50,
                    (sensor, second) -> sensor + ',' + Instant.ofEpochSecond(second) + ",21.5,46.1,1013.2\n");
            devices.batches(results, "batches, InfluxDB", "/write?precision=s", isQuick ? 1 : 4,
                    (sensor, second) -> sensor + " temperature=21.5,humidity=46.1,pressure=1013.2 " + second + '\n');
        }
    }

    /** Answers a second, until the time is up or each device has sent {@code most}. Connecting and making the sensors' files count. */
    private double singles(boolean hasTime, int seconds, long most) throws Exception {
        String name = "pass" + ++passes + '-';
        long began = System.nanoTime();
        long answers = together(DEVICES, (device, client) -> {
            long sent = 0;
            for (; sent == 0 || sent < most && System.nanoTime() - began < seconds * 1_000_000_000L; sent++) {
                String time = hasTime ? "\"time\":\"" + Instant.ofEpochSecond(FIRST_SECOND + sent) + "\"," : "";
                client.post("/in/" + name + device, ("{" + time + "\"temp\":21.5,\"hum\":46}").getBytes(StandardCharsets.US_ASCII));
            }
            return sent;
        });
        double rate = answers / secondsSince(began);
        verify(name, DEVICES, answers);
        return rate;
    }

    private void batches(Results results, String row, String target, int each, LineForm form) throws Exception {
        long rows = (long) SENDERS * each * BATCH_LINES;
        double stdin = 0;
        double http = 0;
        for (int pass = 0; pass < 2; pass++) {
            stdin = rows / overStdin(bodies("pass" + ++passes + '-', each, form));
            String name = "pass" + ++passes + '-';
            List<List<byte[]>> bodies = bodies(name, each, form);
            long began = System.nanoTime();
            together(SENDERS, (sender, client) -> {
                for (byte[] body : bodies.get(sender)) {
                    client.post(target, body);
                }
                return 0;
            });
            http = rows / secondsSince(began);
            verify(name, SENDERS * SENSORS_OF_A_SENDER, rows);
        }
        results.put("devices", row, "over HTTP", "/s", http);
        results.put("devices", row, "over stdin", "/s", stdin);
        results.put("devices", row, "ratio", "", http / stdin);
    }

    /** For each sender. */
    private static List<List<byte[]>> bodies(String name, int each, LineForm form) {
        List<List<byte[]>> all = new ArrayList<>();
        for (int sender = 0; sender < SENDERS; sender++) {
            List<byte[]> bodies = new ArrayList<>();
            StringBuilder body = new StringBuilder();
            for (int line = 0; line < each * BATCH_LINES; line++) {
                int sensor = sender * SENSORS_OF_A_SENDER + line % SENSORS_OF_A_SENDER;
                body.append(form.of(name + sensor, FIRST_SECOND + line / SENSORS_OF_A_SENDER));
                if ((line + 1) % BATCH_LINES == 0) {
                    bodies.add(body.toString().getBytes(StandardCharsets.US_ASCII));
                    body.setLength(0);
                }
            }
            all.add(bodies);
        }
        return all;
    }

    /** The seconds until the receiving peer has written the last row, which is what an answer waits for. */
    private double overStdin(List<List<byte[]>> bodies) throws Exception {
        Node node = group.nodes.get(0);
        String last = "end" + passes;
        long began = System.nanoTime();
        for (byte[] body : bodies.stream().flatMap(List::stream).toList()) {
            node.stdin.write(body);
        }
        node.stdin.write((last + ",,1,,\n").getBytes(StandardCharsets.US_ASCII));
        node.stdin.flush();
        while (Files.notExists(node.csv(last))) {
            if (secondsSince(began) > LIMIT_SECONDS) {
                throw new IllegalStateException("the lines on stdin were not recorded within " + LIMIT_SECONDS + " s");
            }
            Thread.sleep(2);
        }
        return secondsSince(began);
    }

    private long together(int count, Sender sender) throws Exception {
        List<Callable<Long>> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int number = i;
            all.add(() -> {
                try (DevicesClient client = new DevicesClient(port)) {
                    return sender.send(number, client);
                }
            });
        }
        ExecutorService threads = Executors.newFixedThreadPool(count);
        try {
            long sent = 0;
            for (Future<Long> each : threads.invokeAll(all)) {
                sent += each.get();
            }
            return sent;
        } finally {
            threads.shutdown();
        }
    }

    /** Each reading that was answered is one row. */
    private void verify(String name, int sensors, long rows) throws Exception {
        long found = 0;
        for (int sensor = 0; sensor < sensors; sensor++) {
            try (Stream<String> lines = Files.lines(group.nodes.get(0).csv(name + sensor))) {
                found += lines.count() - 1;
            }
        }
        if (found != rows) {
            throw new IllegalStateException(found + " rows instead of " + rows);
        }
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
