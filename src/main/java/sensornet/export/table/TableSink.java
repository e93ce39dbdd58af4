package sensornet.export.table;

import java.io.IOException;
import java.time.Instant;
import java.util.List;

/** Takes the rows of a table in the order of time. */
@FunctionalInterface
interface TableSink {
    /** @param cells a number or nothing for each column after the time; valid only during the call */
    void row(Instant time, List<String> cells) throws IOException;
}
