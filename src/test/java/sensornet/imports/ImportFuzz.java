package sensornet.imports;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import sensornet.client.RowInputFuzz;
import sensornet.imports.file.UnreadableFile;
import sensornet.imports.plan.OpenQuestions;
import sensornet.imports.send.RowSpool;
import sensornet.submit.ReadingBatch;

/** Fuzz target: a file to import. It is refused, raises a question, or gives rows that a peer takes. */
public final class ImportFuzz {
    private ImportFuzz() {
    }

    public static void fuzzerTestOneInput(byte[] content) {
        RowInputFuzz.fuzzerTestOneInput(content);
        try {
            Path file = Files.write(Files.createTempFile("fuzz", ".csv"), content);
            try {
                for (RowSpool.Entry row : Imported.of(file, List.of("--time-zone=Europe/Berlin", "--day-first")).rows()) {
                    if (ReadingBatch.parse(row.payload().getBytes(StandardCharsets.UTF_8)).millis(0) != row.millis()) {
                        throw new AssertionError(row.payload());
                    }
                }
            } catch (UnreadableFile | OpenQuestions e) {
                if (e.getMessage().lines().count() != 1) {
                    throw new AssertionError(e);
                }
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static List<byte[]> seeds() {
        try {
            return Stream.concat(FileKindsTest.kinds().stream().map(kind -> kind.get(1)), Stream.of(RowInputFuzz.SEED))
                    .map(text -> text.getBytes(StandardCharsets.UTF_8)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
