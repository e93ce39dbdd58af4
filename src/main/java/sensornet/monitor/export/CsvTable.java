package sensornet.monitor.export;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;

/** Writes a table as CSV in UTF-8. */
final class CsvTable implements TableSink {
    private final Writer out;
    private final ZoneId zone;
    private final boolean withMillis;
    private final StringBuilder line = new StringBuilder();

    CsvTable(OutputStream stream, List<String> titles, ZoneId zone, boolean withMillis) throws IOException {
        out = new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8));
        this.zone = zone;
        this.withMillis = withMillis;
        write("time", titles.stream().map(CellText::csv).toList());
    }

    @Override
    public void row(Instant time, List<String> cells) throws IOException {
        write(CellText.time(time, zone, withMillis), cells);
    }

    private void write(String first, List<String> cells) throws IOException {
        line.setLength(0);
        line.append(first);
        for (String cell : cells) {
            line.append(',').append(cell);
        }
        out.append(line.append('\n'));
    }

    void finish() throws IOException {
        out.flush();
    }
}
