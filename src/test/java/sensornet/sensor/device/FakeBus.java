package sensornet.sensor.device;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;

/** Makes the probes of a {@link FakeSysfs} answer one at a time, as they do on a 1-Wire bus. */
final class FakeBus implements AutoCloseable {
    private static final long CONVERSION_MS = 800;
    private static final String INPUT = "temp1_input";

    private final FakeSysfs sysfs;
    private final Semaphore wire = new Semaphore(1, true);
    private final List<Path> inputs = new ArrayList<>();
    private volatile boolean isClosed;

    FakeBus(FakeSysfs sysfs) {
        this.sysfs = sysfs;
    }

    static String serial(int number) {
        return "28-0000075d1a%02x".formatted(number);
    }

    /** Connects probes that all measure -20 °C. */
    void connect(int count) {
        for (int number = 0; number < count; number++) {
            Path chip = sysfs.hwmon(number, serial(number), WiredProbes.CHIP);
            FakeSysfs.hanging(chip, INPUT);
            inputs.add(chip.resolve(INPUT));
            Thread probe = new Thread(() -> answerReads(chip), "probe-" + number);
            probe.setDaemon(true);
            probe.start();
        }
    }

    private void answerReads(Path chip) {
        while (!isClosed) {
            try (OutputStream reader = Files.newOutputStream(chip.resolve(INPUT), StandardOpenOption.WRITE)) {
                wire.acquire();
                Thread.sleep(isClosed ? 0 : CONVERSION_MS);
                wire.release();
                renewPipe(chip);
                reader.write("-20000\n".getBytes(StandardCharsets.US_ASCII));
            } catch (IOException | InterruptedException e) {
                return; // The test has ended.
            }
        }
    }

    /** Gives the next read its own pipe, so that the current reader sees the end of its file. */
    private synchronized void renewPipe(Path chip) throws IOException {
        if (!isClosed) {
            FakeSysfs.hanging(chip, "next");
            Files.move(chip.resolve("next"), chip.resolve(INPUT), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        isClosed = true;
        for (Path input : inputs) {
            new RandomAccessFile(input.toFile(), "rw").close(); // This wakes the threads that wait at either end of the pipe.
        }
    }
}
