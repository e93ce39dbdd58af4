package sensornet.sensor.program;

import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.host.Sandbox;
import sensornet.sensor.guard.Gate;
import sensornet.sensor.guard.Ranges;
import sensornet.sensor.guard.Spells;
import sensornet.sensor.source.PayloadBuffer;
import sensornet.sensor.source.ReadingSink;
import sensornet.sensor.source.SensorSource;
import sensornet.sensor.source.SourceSetup;
import sensornet.sensor.source.Texts;
import sensornet.sensor.text.LinePump;
import sensornet.sensor.text.ProgramLines;

/** The source {@code serial:DEVICE[@BAUD]}: reads lines from a serial port, and reopens the port when its device reconnects. */
public final class SerialSource implements SensorSource {
    private static final Logger LOG = LoggerFactory.getLogger(SerialSource.class);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
    private static final String PORT = "its port";

    private final String sensor;
    private final SerialPort port;
    /** How long the device may send nothing before the port is reopened, or null for no limit. */
    private final Duration idleTimeout;
    private final Spells spells;
    private final ProgramLines lines;
    private final SensorProgram runs;
    private RestartDelay backoff = new RestartDelay();
    /** The number of bad lines received before the port was last opened. */
    private long badLines;
    private LinePump running;

    public SerialSource(SourceSetup setup) {
        sensor = setup.sensor();
        port = SerialPort.parse(setup.argument());
        idleTimeout = setup.options().timeLimit(sensor, sensor);
        spells = new Spells(sensor, LOG::warn, LOG::info);
        lines = new ProgramLines(setup, new Gate(sensor, sensor, () -> Ranges.PROGRAM, setup.options(), spells), LOG::warn, LOG::info);
        runs = new SensorProgram(sensor, port.command(), Duration.ofHours(1));
    }

    @Override
    public void run(ReadingSink sink) throws InterruptedException, IOException {
        if (File.separatorChar == '\\') {
            throw new IOException("serial ports cannot be read on Windows: use follow: with a program that prints the lines");
        }
        File device = new File(port.device());
        while (!runs.isStopped()) {
            Duration pause = RETRY_INTERVAL;
            if (!device.canRead()) {
                backoff = new RestartDelay();
                report(device.exists() ? "may not be read: add this user to the group dialout" + Sandbox.hint()
                        : "is not there; it is opened when it appears. 'peer sensors' lists the ports");
            } else {
                long began = System.nanoTime();
                // Back off if the port still exists but delivered no line. An unplugged device has no port, and is checked twice a second.
                if (!read(sink) && device.exists()) {
                    pause = backoff.after(Duration.ofNanos(System.nanoTime() - began));
                }
            }
            Thread.sleep(pause.toMillis());
        }
    }

    /** Reads until the port fails, and returns whether any line arrived. */
    private boolean read(ReadingSink sink) throws InterruptedException {
        Program program;
        try {
            program = runs.start();
        } catch (IOException e) {
            report("cannot be opened: " + Texts.reason(e));
            return false;
        }
        if (program == null) {
            return false;
        }
        LOG.debug("Sensor {}: opening {} at {} baud", sensor, port.device(), port.baud());
        // Always discard an unterminated last line: unplugging has truncated it, even if cat exits with 0.
        LinePump pump = new LinePump("Sensor " + sensor, new FromSecondLine(program.stdout(), System::nanoTime), new PortLines(),
                () -> false);
        switchPump(pump);
        Thread watchdog = idleTimeout == null ? null : FollowSource.watch(sensor, port.device(), idleTimeout, program, pump);
        try {
            String ending = FollowSource.follow(program, pump, (payloads, count) -> {
                spells.good(PORT, "readings come");
                sink.put(payloads, count);
            });
            if (!runs.isStopped() && !program.wasStoppedByOthers()) {
                report("was unplugged or cannot be read (" + ending + "); it is opened again");
            }
        } finally {
            if (watchdog != null) {
                watchdog.interrupt();
            }
        }
        return pump.lines() > 0;
    }

    /** Quotes a bad line in its error message, because the user cannot reread a serial port to see the line. */
    private final class PortLines implements LinePump.Lines {
        @Override
        public boolean parse(byte[] line, int from, int to, PayloadBuffer out) {
            try {
                return lines.parse(line, from, to, out);
            } catch (IllegalArgumentException e) {
                String shown = Texts.shown(lines.text(Arrays.copyOfRange(line, from, to)));
                throw e.getMessage().contains(shown) ? e : new IllegalArgumentException(shown + ": " + e.getMessage(), e);
            }
        }

        @Override
        public boolean more(PayloadBuffer out) {
            return lines.more(out);
        }
    }

    /** Reports a problem with the port, unless it repeats the latest problem. */
    private void report(String problem) {
        String message = port.device() + " " + problem;
        if (!message.equals(spells.latest())) {
            spells.bad(PORT, message);
        }
    }

    private synchronized void switchPump(LinePump next) {
        badLines += running == null ? 0 : running.badLines();
        running = next;
    }

    @Override
    public synchronized long omitted() {
        return lines.omitted() + spells.total() + badLines + (running == null ? 0 : running.badLines());
    }

    @Override
    public synchronized String trouble() {
        boolean isGarbled = running != null && running.badLines() > 0 && running.taken() == 0;
        return isGarbled ? "no line from " + port.device() + " is a valid reading: does the device send at " + port.baud()
                + " baud? See the log for the rejected lines" : spells.latest();
    }

    @Override
    public void stop() {
        spells.end();
        runs.stop();
        if (!lines.summary().isEmpty()) {
            LOG.info("Sensor {}: {}", sensor, lines.summary());
        }
    }
}
