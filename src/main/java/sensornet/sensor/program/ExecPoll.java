package sensornet.sensor.program;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.text.Passwords;
import sensornet.sensor.guard.Gate;
import sensornet.sensor.guard.GuardedPoll;
import sensornet.sensor.guard.Ranges;
import sensornet.sensor.guard.Spells;
import sensornet.sensor.source.PolledSource;
import sensornet.sensor.source.Reading;
import sensornet.sensor.source.SensorOptions;
import sensornet.sensor.source.SensorSource;
import sensornet.sensor.source.SourceSetup;
import sensornet.sensor.source.Texts;
import sensornet.sensor.text.ProgramLines;

/**
 * The source {@code exec:COMMAND}: a program that runs at every interval and prints one or more readings. If it fails,
 * prints nothing or does not end in time, it has given no reading, even if it has printed some. It is not run again
 * before the next interval, because a program usually fails for a lasting reason. Not thread-safe, except {@link #stop}.
 */
public final class ExecPoll implements PolledSource.Poll {
    private static final Logger LOG = LoggerFactory.getLogger(ExecPoll.class);
    /** How many bytes of one run are kept: some ten thousand readings. */
    private static final int MAX_OUTPUT = 1024 * 1024;
    /** Time to end a program and to read its last lines, in addition to its own limit. */
    private static final Duration SLACK = Duration.ofSeconds(5);
    /** A program that complains at every interval must not fill the log. */
    private static final Duration STDERR_WINDOW = Duration.ofHours(1);
    private static final long PIPE_MILLIS = 500;
    /** On a busy host, the end of a long output takes longer than one wait. */
    private static final int MOST_WAITS = 6;

    private final String sensor;
    /** For messages only. */
    private final String command;
    private final Duration limit;
    private final ProgramLines lines;
    private final Spells spells;
    private final SensorProgram runs;

    ExecPoll(String sensor, String command, Duration limit, ProgramLines lines, Spells spells) {
        this.sensor = sensor;
        this.command = Passwords.program(command);
        this.limit = limit;
        this.lines = lines;
        this.spells = spells;
        this.runs = new SensorProgram(sensor, command, STDERR_WINDOW);
    }

    public static SensorSource source(SourceSetup s) {
        Duration given = s.options().timeLimit(s.sensor(), s.sensor());
        Duration limit = given == null ? SensorOptions.TIME_LIMIT : given;
        Spells spells = new Spells(s.sensor(), LOG::warn, LOG::info);
        Gate gate = new Gate(s.sensor(), s.sensor(), () -> Ranges.PROGRAM, s.options(), spells);
        ExecPoll poll = new ExecPoll(s.sensor(), s.argument(), limit, new ProgramLines(s, gate, LOG::warn, LOG::info), spells);
        return new PolledSource(new GuardedPoll(s.sensor(), poll, limit.plus(SLACK), gate, spells), s.interval(), s.clock());
    }

    @Override
    public List<Reading> read(Instant now) throws IOException, InterruptedException {
        Program program = runs.start();
        if (program == null) {
            throw new IOException("the peer stops");
        }
        try {
            Output output = new Output(program.stdout());
            Thread reader = new Thread(output, "sensor-" + sensor + "-stdout");
            reader.setDaemon(true);
            reader.start();
            if (!program.ended(limit)) {
                throw new IOException(Texts.shown(command) + " did not end within " + limit.toMillis() + " ms and was ended");
            }
            output.await(reader);
            if (program.exitCode() != 0) {
                throw new IOException(Texts.shown(command) + " failed: " + program.ending());
            }
            if (output.isCut()) {
                spells.bad("the length of its output", "it printed more than " + MAX_OUTPUT + " bytes: the lines after them are not taken");
            } else {
                spells.good("the length of its output", "all of it is taken");
            }
            return readings(output.text(lines), program);
        } finally {
            program.end(); // also ends what it left in the background, which would grow with each interval
        }
    }

    private List<Reading> readings(String text, Program program) throws IOException, InterruptedException {
        List<Reading> readings = new ArrayList<>();
        boolean understood = true;
        for (String line : isObject(text) ? List.of(text) : text.lines().toList()) {
            try {
                for (Reading reading = lines.reading(line); reading != null; reading = lines.next()) {
                    readings.add(reading);
                }
            } catch (IllegalArgumentException e) {
                understood = false;
                spells.bad("its output", "a line that is no reading was skipped: " + e.getMessage());
            }
        }
        if (text.isBlank()) {
            throw new IOException(Texts.shown(command) + " printed nothing: " + program.ending());
        }
        if (understood) {
            spells.good("its output", "every line is understood");
        }
        return readings;
    }

    /** Whether the text is one JSON object over several lines, as many programs print it for people. */
    private static boolean isObject(String text) {
        String first = text.lines().findFirst().orElse("").strip();
        return first.startsWith("{") && !first.endsWith("}") && text.stripTrailing().endsWith("}");
    }

    @Override
    public void stop() {
        runs.stop();
    }

    @Override
    public long omitted() {
        return lines.omitted();
    }

    /** Reads all output, so that the program never has to wait, and keeps the first part of it. */
    private static final class Output implements Runnable {
        private final InputStream in;
        private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
        private boolean more;
        private boolean isWhole;

        Output(InputStream in) {
            this.in = in;
        }

        @Override
        public void run() {
            try {
                byte[] some = new byte[8192];
                for (int n = in.read(some); n >= 0; n = in.read(some)) {
                    keep(some, n);
                }
                end();
            } catch (IOException e) {
                // the pipe was closed when the process ended
            }
        }

        private synchronized void keep(byte[] some, int n) {
            int fits = Math.min(n, MAX_OUTPUT - kept.size());
            kept.write(some, 0, fits);
            more |= fits < n;
        }

        private synchronized void end() {
            isWhole = true;
        }

        private synchronized int size() {
            return kept.size();
        }

        /** Waits for the end of the output, but not for ever: a child of the program may still have the pipe. */
        void await(Thread reader) throws InterruptedException {
            int before = -1;
            for (int i = 0; i < MOST_WAITS && reader.isAlive() && size() > before; i++) {
                before = size();
                reader.join(PIPE_MILLIS);
            }
        }

        synchronized boolean isCut() {
            return more;
        }

        /** The text. If it was cut or may go on, only its complete lines: half a line could be 10 hPa instead of 1013.2. */
        synchronized String text(ProgramLines decoder) {
            String text = decoder.text(kept.toByteArray());
            int lines = text.lastIndexOf('\n') + 1;
            return more || !isWhole && lines > 0 ? text.substring(0, lines) : text;
        }
    }
}
