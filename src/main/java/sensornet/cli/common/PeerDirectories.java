package sensornet.cli.common;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Tells the data directory of one peer from that in which each peer has its own. */
public final class PeerDirectories {
    private PeerDirectories() {
    }

    /** Whether it is that of one peer. In the directory of all, {@code journal} is that of a peer with this id. */
    public static boolean isOfPeer(Path directory) {
        return Files.isRegularFile(directory.resolve("journal"));
    }

    /** Those of peers that are directly in the given one, in the order of their names. */
    public static List<Path> in(Path directory) throws IOException {
        try (Stream<Path> children = Files.list(directory)) {
            return children.filter(PeerDirectories::isOfPeer).sorted().toList();
        }
    }

    /**
     * What to say if there is a record inside that of a peer: {@code cp -r backup data/attic} puts it there if {@code data/attic} exists.
     * Nobody would notice that it is not the one which is used.
     */
    public static List<String> misplaced(Path peer) {
        try {
            return !Files.isDirectory(peer) ? List.of() : in(peer).stream().map(inner -> inner + " is a record inside " + peer + " and is not used:"
                    + " if it is a copy that belongs in its place, move " + peer + " away first").toList();
        } catch (IOException e) {
            return List.of(); // whoever reads the directory will say so
        }
    }
}
