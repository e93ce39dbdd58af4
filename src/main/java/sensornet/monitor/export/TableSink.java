package sensornet.monitor.export;

import java.io.IOException;
import java.time.Instant;
import java.util.List;

/** Receives the rows of a table in time order. */
@FunctionalInterface
interface TableSink {
    /** @param cells a number or "" for each column after the time column. The list is valid only during the call */
    void row(Instant time, List<String> cells) throws IOException;
}
