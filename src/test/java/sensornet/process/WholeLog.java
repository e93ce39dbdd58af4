package sensornet.process;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** A peer's log together with its rotated parts. A test that read only the present file would lose its lines at midnight UTC. */
public final class WholeLog {
    /** The parts are named {@code LOG.DAY.N.gz}, and 10 comes after 9. */
    private static final Comparator<Path> OLDEST_FIRST = Comparator
            .comparing((Path part) -> part.toString().replaceFirst("\\d+\\.gz$", ""))
            .thenComparingInt(part -> part.toString().length()).thenComparing(Comparator.naturalOrder());

    private WholeLog() {
    }

    /** Oldest first; none if there is no log. As ISO-8859-1, which takes any bytes: the last line may be half written. */
    public static List<String> lines(Path log) {
        List<String> lines = new ArrayList<>();
        Await.until(log + " is read between two rotations", () -> tryToRead(log, lines));
        return lines;
    }

    private static boolean tryToRead(Path log, List<String> lines) {
        lines.clear();
        try {
            List<Path> parts = rotated(log);
            if (parts.stream().anyMatch(part -> part.toString().endsWith(".tmp"))) {
                return false; // it is being compressed
            }
            for (Path part : parts) {
                try (InputStream in = new GZIPInputStream(Files.newInputStream(part))) {
                    lines.addAll(linesOf(in.readAllBytes()));
                }
            }
            if (Files.exists(log)) {
                lines.addAll(linesOf(Files.readAllBytes(log)));
            }
            return parts.equals(rotated(log));
        } catch (NoSuchFileException | EOFException beingRotated) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Path> rotated(Path log) throws IOException {
        if (!Files.isDirectory(log.getParent())) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(log.getParent())) {
            return files.filter(file -> file.toString().startsWith(log + ".")).sorted(OLDEST_FIRST).toList();
        }
    }

    private static List<String> linesOf(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1).lines().toList();
    }
}
