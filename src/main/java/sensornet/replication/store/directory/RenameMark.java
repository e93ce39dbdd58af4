package sensornet.replication.store.directory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import sensornet.model.payload.Ids;

/**
 * The file that setup leaves beside a renamed peer's directory. It lists the peer's former ids, one a line and the latest first. The peer
 * completes the rename itself, because it may still run under its old id when setup ends.
 */
public record RenameMark(Path peerDir) {
    public Path file() {
        return peerDir.resolveSibling("." + peerDir.getFileName() + ".renamed-from");
    }

    /** Returns an empty list unless a rename is unfinished. */
    public List<String> formerIds() throws IOException {
        if (!Files.exists(file())) {
            return List.of();
        }
        return Files.readAllLines(file(), StandardCharsets.ISO_8859_1).stream().filter(Ids::isId).toList();
    }

    /** Returns the directory that still has the peer's data under a former id. A directory with the new id is never replaced. */
    public Optional<Path> formerDirectory() throws IOException {
        if (Files.exists(peerDir)) {
            return Optional.empty();
        }
        return formerIds().stream().map(peerDir::resolveSibling).filter(Files::isDirectory).findFirst();
    }

    /**
     * Gives the {@link #formerDirectory}, if there is one, the peer's new id.
     *
     * @throws IOException if the peer still runs under its former id
     */
    public void moveData() throws IOException {
        Path former = formerDirectory().orElse(null);
        if (former == null) {
            return;
        }
        if (DataDirectory.isInUse(former)) {
            throw new IOException("this host was renamed to " + peerDir.getFileName() + ", but still runs under its old name in " + former
                    + ": stop " + former.getFileName() + " first");
        }
        Files.move(former, peerDir);
    }
}
