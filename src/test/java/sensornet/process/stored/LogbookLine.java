package sensornet.process.stored;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** An event in a logbook file, read as docs/internals/protocol.md describes it, and without the program's own parser. */
record LogbookLine(String id, String kind) {
    static List<LogbookLine> readAll(Path directory) throws IOException {
        Path file = directory.resolve("logbook");
        if (!Files.exists(file)) {
            return List.of();
        }
        return Files.readAllLines(file).stream().skip(1).map(line -> line.split("[ |]"))
                .map(parts -> new LogbookLine(parts[1], parts[7])).toList();
    }
}
