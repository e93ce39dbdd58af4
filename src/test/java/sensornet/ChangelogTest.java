package sensornet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChangelogTest {
    /** The Debian changelog takes the newest date from these headings. */
    @Test
    void everyVersionHeadingBelowTheNewestHasAReleaseDate() throws IOException {
        Stream<String> earlier = Files.readString(Path.of("CHANGELOG.md")).lines().filter(line -> line.startsWith("## ")).skip(1);
        assertThat(earlier).isNotEmpty().allMatch(heading -> heading.matches("## [\\d.]+ \\(\\d{4}-\\d\\d-\\d\\d\\)"));
    }
}
