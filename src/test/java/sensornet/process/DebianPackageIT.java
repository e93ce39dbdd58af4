package sensornet.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** {@code target/sensornet_VERSION_all.deb}, judged by Debian's own tools. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs dpkg")
class DebianPackageIT {
    private static final List<String> NAMESPACES = List.of("unshare", "--mount", "--pid", "--fork", "--kill-child");

    private static String built() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("target"))) {
            List<Path> packages = files.filter(f -> f.getFileName().toString().matches("sensornet_.*_all\\.deb")).toList();
            assertEquals(1, packages.size(), packages::toString);
            return packages.get(0).toString();
        }
    }

    private static String[] command(List<String> first, String... more) {
        return Stream.concat(first.stream(), Stream.of(more)).toArray(String[]::new);
    }

    /** In a copy of this system that is gone afterwards. */
    @Test
    void itIsInstalledRunsIsUpgradedAndLeavesTheReadingsWhenItIsPurged() throws IOException {
        Commands.assumeWorks("dpkg", "--version");
        Commands.assumeWorks(command(NAMESPACES, "sh", "-c", "cd /srv && mount -t tmpfs tmpfs /srv && mkdir /srv/u /srv/w /srv/r"
                + " && mount -t overlay overlay -o lowerdir=/,upperdir=/srv/u,workdir=/srv/w /srv/r && chroot /srv/r true"));
        String said = Commands.output(command(NAMESPACES, "bash", "src/test/resources/package/life.sh", built()));
        assertTrue(said.endsWith("installed, run, upgraded, run and purged"), said);
    }

    @Test
    void lintianFindsNoError() throws IOException {
        Commands.assumeWorks("lintian", "--version");
        Commands.run("lintian", "--allow-root", "--fail-on", "error", built());
    }
}
