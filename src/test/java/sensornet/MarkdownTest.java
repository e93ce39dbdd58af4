package sensornet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.MarkdownLinks.anchor;
import static sensornet.MarkdownLinks.anchors;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The pages that people read on GitHub. */
class MarkdownTest {
    private static final Set<Path> NOT_OURS = Set.of(Path.of("target"), Path.of(".git"), Path.of("data"), Path.of("logs"),
            Path.of("config", "page", "node_modules"));

    @Test
    void everyRelativeLinkLeadsToAFileAndAHeadingThatExist() throws IOException {
        MarkdownLinks.assertAllWork(pages());
    }

    @Test
    void anchorsAreThoseOfGitHub() throws IOException {
        assertEquals("tail-readings-for-other-programs", anchor("Tail: readings for other programs"));
        assertEquals("--sensor-id-a_b", anchor("`--sensor` [ID] a_b"));
        assertTrue(anchors(Path.of("docs", "internals", "protocol.md")).contains("terminology"));
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(""))) {
            return files.filter(f -> f.toString().endsWith(".md") && NOT_OURS.stream().noneMatch(f::startsWith)).sorted().toList();
        }
    }
}
