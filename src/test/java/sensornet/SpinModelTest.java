package sensornet;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The comments of the Spin model lead a reader to code that exists. scripts/check-model.sh explores the model itself. */
class SpinModelTest {
    private static final Pattern METHOD = Pattern.compile("\\b([A-Z]\\w+)\\.([a-z]\\w+)");

    @ParameterizedTest
    @ValueSource(strings = {"protocol.pml", "history.pml"})
    void everyMethodThatTheModelNamesExists(String model) throws IOException {
        List<MatchResult> methods = METHOD.matcher(Files.readString(Path.of("src", "test", "spin", model))).results().toList();
        assertFalse(methods.isEmpty());
        List<Path> sources;
        try (Stream<Path> files = Files.walk(Path.of("src", "main", "java"))) {
            sources = files.toList();
        }
        for (MatchResult method : methods) {
            boolean found = false;
            for (Path source : sources) {
                found |= source.endsWith(method.group(1) + ".java") && Files.readString(source).contains(" " + method.group(2) + "(");
            }
            assertTrue(found, () -> "The model names " + method.group() + ", which does not exist");
        }
    }
}
