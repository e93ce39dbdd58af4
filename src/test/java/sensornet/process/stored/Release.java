package sensornet.process.stored;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A release such as 0.9.0, and the folder with its stored data. */
record Release(String version) {
    static final Path FOLDER = Path.of("src", "test", "resources", "releases");
    private static final Comparator<Release> OLDEST_FIRST = Comparator.comparing(release -> Version.parse(release.version));

    static List<Release> stored() {
        try (Stream<Path> folders = Files.list(FOLDER)) {
            return folders.filter(Files::isDirectory).map(folder -> new Release("" + folder.getFileName())).sorted(OLDEST_FIRST).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean is(String... versions) {
        return List.of(versions).contains(version);
    }

    boolean isAtLeast(String other) {
        return OLDEST_FIRST.compare(this, new Release(other)) >= 0;
    }

    Path archive(Scenario scenario) {
        return FOLDER.resolve(version).resolve(scenario.name() + ".zip");
    }

    Path expected(Scenario scenario) {
        return FOLDER.resolve(version).resolve(scenario.name() + ".txt");
    }

    @Override
    public String toString() {
        return version;
    }
}
