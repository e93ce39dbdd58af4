package sensornet;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Maven passes over a name that matches no test, so a renamed test would leave the quick tier unnoticed. */
class TiersTest {
    @Test
    void everyProcessTestOfTheQuickTierExists() throws IOException, ReflectiveOperationException {
        List<String> names = Files.readAllLines(Path.of("config", "quick-process-tests.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
        assertFalse(names.isEmpty());
        for (String name : names) {
            int hash = name.indexOf('#');
            String className = "sensornet.process." + name.substring(0, hash).replace('/', '.');
            Class<?> type = Class.forName(className, false, getClass().getClassLoader());
            assertTrue(type.getDeclaredMethod(name.substring(hash + 1)).isAnnotationPresent(Test.class), name);
        }
    }
}
