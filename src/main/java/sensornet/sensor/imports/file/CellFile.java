package sensornet.sensor.imports.file;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Stores parsed records in a temporary file, for formats that are too slow to parse twice or whose columns are known only at the end. */
final class CellFile implements RecordSource {
    private final ScratchFile file;
    private final long start;
    private final Map<String, Integer> columns = new LinkedHashMap<>();
    private long count;

    /** Starts at the file's current end. Nothing else may append to the file until the last record has been added. */
    CellFile(ScratchFile file) throws IOException {
        this.file = file;
        this.start = file.end();
    }

    void add(TextRecord record) throws IOException {
        file.out().writeLong(record.line());
        file.out().writeShort(record.width());
        for (String cell : record.cells()) {
            file.write(cell);
        }
        count++;
    }

    /** Adds a record of named values. Each new name becomes a column. */
    void add(long line, Map<String, String> values) throws IOException {
        List<String> cells = new ArrayList<>();
        for (Map.Entry<String, String> value : values.entrySet()) {
            int column = columns.computeIfAbsent(value.getKey(), name -> columns.size());
            FileLimits.checkColumns(columns.size(), line);
            while (cells.size() <= column) {
                cells.add("");
            }
            cells.set(column, value.getValue());
        }
        add(TextRecord.of(line, cells));
    }

    /** Returns the column titles, which are the names of the values added so far. */
    List<String> titles() {
        return List.copyOf(columns.keySet());
    }

    @Override
    public void read(Sink sink) throws IOException {
        file.end();
        try (DataInputStream in = file.from(start)) {
            for (long i = 0; i < count; i++) {
                long line = in.readLong();
                int width = in.readShort();
                List<String> cells = new ArrayList<>(width);
                while (cells.size() < width) {
                    cells.add(ScratchFile.text(in));
                }
                sink.accept(new TextRecord(line, cells));
            }
        }
    }
}
