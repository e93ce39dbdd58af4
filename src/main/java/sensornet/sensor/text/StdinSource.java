package sensornet.sensor.text;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.ReadingSink;
import sensornet.sensor.source.SensorOptions;
import sensornet.sensor.source.SensorSource;
import sensornet.sensor.source.SourceSetup;

/**
 * Readings from standard input, one a line; see {@link LinePump}. The user is responsible for the values, so they are not
 * checked for plausibility.
 */
public final class StdinSource implements SensorSource {
    static final int MAX_LINE = LinePump.MAX_LINE;
    private static final Logger LOG = LoggerFactory.getLogger(StdinSource.class);

    private final StdinParser parser;
    private final LinePump pump;

    public StdinSource(SourceSetup setup) {
        this(readable(setup.stdin()), setup.sensor(), setup.options(), setup.clock(), setup.former());
    }

    /** @param own the sensor's id, for lines that have no field for one */
    StdinSource(InputStream in, String own, SensorOptions options, Clock clock, FormerIds former) {
        parser = new StdinParser(own, true, options, clock, new Remarks(LOG::warn, LOG::warn).of("stdin: "), former);
        pump = new LinePump("stdin", in, parser);
    }

    /** {@code System.in} asks after each read whether more waits, and fails if its source cannot tell, as a pipe into Wine cannot. */
    private static InputStream readable(InputStream in) {
        try {
            in.available();
            return in;
        } catch (IOException e) {
            return in != System.in ? in : new FileInputStream(FileDescriptor.in) {
                @Override
                public int available() {
                    return 0;
                }
            };
        }
    }

    @Override
    public void run(ReadingSink sink) throws InterruptedException, IOException {
        pump.run(sink);
        LOG.info("stdin: end of input after {} lines: {} readings taken, {} bad lines skipped; the peer stays",
                pump.lines(), pump.taken(), pump.badLines());
        if (pump.badLines() > 0) {
            LOG.info("stdin: each line is read on its own{}", TableChecks.IMPORT);
        }
        if (!parser.summary().isEmpty()) {
            LOG.info("stdin: {}", parser.summary());
        }
    }

    @Override
    public long omitted() {
        return parser.omitted() + parser.withoutValues() + pump.badLines();
    }
}
