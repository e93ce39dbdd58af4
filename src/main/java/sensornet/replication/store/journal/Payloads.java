package sensornet.replication.store.journal;

import java.io.IOException;
import sensornet.model.Run;
import sensornet.model.payload.Payload;
import sensornet.model.payload.Scan;

/** Walks over the payloads of runs, and reads each once. Not thread-safe. */
public final class Payloads {
    private final Row row = new Row();

    /** Hands over the readings {@code from..to} of a run in memory, which ends no sooner. */
    void forEach(long first, Run run, long from, long to, Journal.ReadingSink sink) throws IOException {
        if (run.layout() == null) {
            forEach(first, run.payloads(), 0, run.size(), from, to, sink);
            return;
        }
        int at = 0;
        int layoutAt = 0;
        for (long seq = first; seq <= to; seq++) {
            layoutAt = row.load(run.payloads(), at, run.layout(), layoutAt);
            at = row.payload().end() + 1;
            if (seq >= from) {
                sink.reading(seq, row);
            }
        }
    }

    /** Hands over the readings {@code from..to} of the run {@code buf[start..end)}. */
    public void forEach(long first, byte[] buf, int start, int end, long from, long to, Journal.ReadingSink sink) throws IOException {
        int at = start;
        long seq = first;
        for (; seq < from && at <= end; seq++) {
            at = Scan.indexOf(buf, at, end, Payload.SEPARATOR) + 1;
        }
        while (seq <= to && at <= end) {
            at = row.read(buf, at, end) + 1;
            sink.reading(seq++, row);
        }
    }
}
