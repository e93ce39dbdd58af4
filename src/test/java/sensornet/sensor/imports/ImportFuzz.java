package sensornet.sensor.imports;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import sensornet.client.RowInputFuzz;
import sensornet.sensor.imports.file.UnreadableFile;
import sensornet.sensor.imports.plan.OpenQuestions;
import sensornet.sensor.imports.send.RowSpool;
import sensornet.sensor.submit.ReadingBatch;

/** Fuzz target: a file to import. It gives rows that a peer takes, or else one line and the plan so far. */
public final class ImportFuzz {
    /** Each leaves other questions open, and so leads to other refusals. */
    private static final List<List<String>> OPTIONS = List.of(List.of(), List.of("--start=2025-01-01"),
            List.of("--start=2025-01-01T00:00Z", "--every=PT1M", "--channels"), List.of("--time-zone=UTC", "--header=2"),
            List.of("--force-time-zone=+01:00", "--header=none", "--map=2:temperature_f", "--factor=*:0.1"),
            List.of("--time-zone=UTC", "--map=1:time", "--map=2:sensor", "--year-first"), List.of("--map=2:time", "--decimal=comma"));

    private ImportFuzz() {
    }

    public static void fuzzerTestOneInput(byte[] content) {
        RowInputFuzz.fuzzerTestOneInput(content);
        try {
            Path file = Files.write(Files.createTempFile("fuzz", ".csv"), content);
            try {
                assertValidRowsOrOneLineRefusal(file, List.of("--time-zone=Europe/Berlin", "--day-first"));
                assertValidRowsOrOneLineRefusal(file, OPTIONS.get(content.length % OPTIONS.size()));
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void assertValidRowsOrOneLineRefusal(Path file, List<String> options) throws IOException {
        try {
            for (RowSpool.Entry row : Imported.of(file, options).rows()) {
                String payload = row.appendTo(new StringBuilder()).toString();
                if (ReadingBatch.parse(payload.getBytes(StandardCharsets.UTF_8)).millis(0) != row.millis()) {
                    throw new AssertionError(payload);
                }
            }
        } catch (UnreadableFile | OpenQuestions e) {
            if (e.getMessage().lines().count() != 1 || (e.getMessage().contains("Exception")
                    && !Files.readString(file, StandardCharsets.ISO_8859_1).contains("Exception"))) {
                throw new AssertionError(e);
            }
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
