package sensornet.sensor.program;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.text.Passwords;
import sensornet.sensor.guard.Gate;
import sensornet.sensor.guard.Ranges;
import sensornet.sensor.guard.Spells;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.ReadingSink;
import sensornet.sensor.source.SensorOptions;
import sensornet.sensor.source.SensorSource;
import sensornet.sensor.source.SourceSetup;
import sensornet.sensor.source.Texts;
import sensornet.sensor.text.LinePump;
import sensornet.sensor.text.ProgramLines;

/**
 * The source {@code follow:COMMAND}: a program that keeps running and prints one reading a line. When it ends it is
 * started again, after a longer wait each time (see {@link RestartDelay}). Its lines are read only as fast as the group
 * accepts them, so a full pipe slows the program down.
 */
public final class FollowSource implements SensorSource {
    private static final Logger LOG = LoggerFactory.getLogger(FollowSource.class);
    private static final Duration STDERR_WINDOW = Duration.ofSeconds(10);
    /** How long the end of a program may lag behind the end of its output. */
    private static final Duration ENDING = Duration.ofSeconds(1);

    /** Waits; a test has its own. */
    interface Sleep {
        void millis(long millis) throws InterruptedException;
    }

    private final String sensor;
    /** For messages only. */
    private final String command;
    /** How long the program may be silent; null for any time. */
    private final Duration silence;
    private final ProgramLines lines;
    private final Spells spells;
    private final Sleep sleep;
    private final RestartDelay backoff = new RestartDelay();
    private final SensorProgram runs;
    /** Of all programs before the last. */
    private long badLines;
    /** Of the last program; null before the first. */
    private LinePump running;
    /** How the program ended the last time; null if it has not ended yet. */
    private volatile String ended;

    FollowSource(String sensor, String command, Duration silence, Clock clock, SensorOptions options, FormerIds former,
                         Sleep sleep) {
        this.sensor = sensor;
        this.command = Passwords.program(command);
        this.silence = silence;
        this.spells = new Spells(sensor, LOG::warn, LOG::info);
        this.lines = new ProgramLines(sensor, options, clock, new Gate(sensor, sensor, () -> Ranges.PROGRAM, options, spells),
                LOG::warn, LOG::info, former);
        this.runs = new SensorProgram(sensor, command, STDERR_WINDOW);
        this.sleep = sleep;
    }

    public static SensorSource of(SourceSetup s) {
        return new FollowSource(s.sensor(), s.argument(), s.options().timeLimit(s.sensor(), s.sensor()), s.clock(), s.options(),
                s.former(), Thread::sleep);
    }

    @Override
    public void run(ReadingSink sink) throws InterruptedException, IOException {
        while (true) {
            long began = System.nanoTime();
            Program program;
            try {
                program = runs.start();
            } catch (IOException e) {
                // The host may have no memory or no process left for it just now.
                ended = Texts.shown(command) + " cannot be started: " + Texts.reason(e);
                Duration pause = backoff.after(Duration.ZERO);
                LOG.warn("Sensor {}: {}; this is tried again in {} s", sensor, ended, pause.toSeconds());
                sleep.millis(pause.toMillis());
                continue;
            }
            if (program == null) {
                return;
            }
            LinePump pump = new LinePump("Sensor " + sensor, program.stdout(), lines, () -> isWhole(program));
            count(pump);
            Thread watch = silence == null ? null : watch(sensor, command, silence, program, pump);
            String ending;
            try {
                ending = follow(program, pump, sink);
            } finally {
                if (watch != null) {
                    watch.interrupt();
                }
            }
            if (runs.isStopped()) {
                return;
            }
            ended = Texts.shown(command) + " ended: " + ending;
            Duration pause = backoff.after(Duration.ofNanos(System.nanoTime() - began));
            LOG.warn("Sensor {}: {} ended ({}) after {} s, {} lines: {} readings, {} bad; it is started again in {} s", sensor,
                    Texts.shown(command), ending, (System.nanoTime() - began) / 1_000_000_000, pump.lines(), pump.taken(),
                    pump.badLines(), pause.toSeconds());
            sleep.millis(pause.toMillis());
        }
    }

    /**
     * Whether the program's last line can be trusted although it has no end. What a program prints into a pipe comes in
     * blocks that end anywhere. If it is killed, 1013.2 hPa may have become 10 hPa.
     */
    private boolean isWhole(Program program) throws InterruptedException {
        boolean ended = program.ended(ENDING);
        if (runs.isStopped()) {
            throw new InterruptedException("the peer stops");
        }
        return ended && program.exitCode() == 0;
    }

    private synchronized void count(LinePump next) {
        badLines += running == null ? 0 : running.badLines();
        running = next;
    }

    @Override
    public synchronized long omitted() {
        return lines.omitted() + spells.total() + badLines + (running == null ? 0 : running.badLines());
    }

    static String follow(Program program, LinePump pump, ReadingSink sink) throws InterruptedException {
        try {
            pump.run(sink);
        } catch (IOException e) {
            // The pipe broke. This is handled like the end of the program.
            LOG.debug("reading a program's output", e);
        }
        if (program.ended(ENDING)) {
            String ending = program.ending();
            program.end(); // also ends what it left in the background
            return ending;
        }
        program.end();
        program.ended(ENDING);
        return "its output ended and it did not, so it was ended";
    }

    /**
     * Ends a program that is silent for too long. A radio receiver may hang without ending; only the user knows how long
     * silence can last.
     */
    static Thread watch(String sensor, String command, Duration silence, Program program, LinePump pump) {
        Thread watch = new Thread(() -> {
            try {
                while (pump.silentNanos() < silence.toNanos()) {
                    Thread.sleep(Math.max(1, Math.min(1000, silence.toMillis() / 4)));
                }
                LOG.warn("Sensor {}: {} has been silent for its time-limit of {} ms and is ended", sensor, Texts.shown(command),
                        silence.toMillis());
                program.end();
            } catch (InterruptedException e) {
                // the program has ended by itself
            }
        }, "sensor-" + sensor + "-watch");
        watch.setDaemon(true);
        watch.start();
        return watch;
    }

    @Override
    public String trouble() {
        String wrong = spells.latest();
        return wrong == null ? ended : wrong;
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
