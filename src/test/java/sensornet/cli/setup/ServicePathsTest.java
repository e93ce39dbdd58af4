package sensornet.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The owner's directory is that of the project, so {@code pom.xml} stands for a file of hers. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the service is one of systemd")
class ServicePathsTest {
    @TempDir
    Path root;

    private Optional<String> fault(String value) {
        return new ServicePaths(new SystemService("a"), SystemService.CONFIG.resolve("peer.env"), root).problem(value);
    }

    private void install(String file) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.createFile(root.resolve(file));
    }

    @ParameterizedTest
    @CsvSource({"exec:./read.sh,true", "f=follow:python3 pom.xml,true", "exec:~/read.sh,true", "run:cat >> ./alarms.log,true",
        "exec:cd /opt/probe && ./read.sh,false", "exec:echo src,false", "run:cat >> ~/alarms.log,false",
        "run:cat >\"$HOME/alarm.json\",false", "ntfy://127.0.0.1:1/lab,false"})
    void commandIsRefusedOnlyIfItNeedsAFileInTheUsersOwnDirectories(String value, boolean isRefused) {
        assertEquals(isRefused, fault(value).isPresent());
    }

    @ParameterizedTest
    @CsvSource({"exec:ssh pi@shed ./read.sh,false", "exec:timeout 9 /usr/bin/ssh pi@shed python3 pom.xml,false",
        "run:ssh pi@shed '~/ring.sh; ./log.sh',false", "follow:docker exec probe ./read.sh,false",
        "exec:ssh pi@shed ./read.sh | ./parse.sh,true", "exec:ssh pi@shed sh < ./read.sh,true", "exec:./ssh shed,true",
        "exec:nossh ./read.sh,true"})
    void pathsInsideSshOrDockerCommandsAreAcceptedButLocalOnesAreRefused(String value, boolean isRefused) {
        assertEquals(isRefused, fault(value).isPresent());
    }

    @Test
    void installedProgramIsAcceptedDespiteACopyInTheWorkingDirectory() throws IOException {
        assertTrue(fault("exec:pom.xml 1").isPresent());
        install("usr/local/bin/pom.xml");
        assertEquals(Optional.empty(), fault("exec:pom.xml 1"));
        assertTrue(fault("exec:./pom.xml").isPresent());
        assertTrue(fault("exec:python3 pom.xml").isPresent());
    }

    @Test
    void commandThatUsesAFileInTheServicesHomeDirectoryIsAccepted() throws IOException {
        install("var/lib/sensornet/read.sh");
        assertEquals(Optional.empty(), fault("exec:~/read.sh"));
        assertEquals(Optional.empty(), fault("exec:sh $HOME/read.sh"));
    }
}
