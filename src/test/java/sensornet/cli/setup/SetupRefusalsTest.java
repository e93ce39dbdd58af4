package sensornet.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import sensornet.FullTier;
import sensornet.cli.common.Opt;
import sensornet.cli.common.UsageException;
import sensornet.monitor.notify.channel.NtfyTopic;
import sensornet.monitor.notify.delivery.Person;

/** Setup on a host whose saved options are unsafe, and therefore refused. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs sysfs and file modes")
@FullTier
class SetupRefusalsTest {
    @TempDir
    Path dir;

    @Test
    void keyFileNoneStaysUntilAKeyIsGivenOrJoined() throws UsageException, IOException {
        write("a/peer.env", "PEER_BIND=192.0.2.1\nPEER_SENSOR=none\nPEER_PEER_ID=a\nPEER_DATA_DIR=" + dir.resolve("data") + "\n");
        write("data/a/journal", "");
        assertThat(assertThrows(UsageException.class, () -> setup("a", "", "--yes"))).hasMessageContaining("--key-file none");
        assertThat(setup("a", "", "--yes", "--key-file", "none")).contains("This group has no key");
        setup("a", "", "--yes", "--sensor-interval", "1m");
        assertEquals("none", options("a").get(Opt.KEY_FILE, ""));
        assertThat(dir.resolve("a/group.key")).doesNotExist();

        String line = setup("b", "", "--yes", "--bind", "127.0.0.1", "--sensor", "none", "--peer-id", "b");
        assertThrows(UsageException.class, () -> setup("a", line, "--join", "--yes", "--key-file", "none"));
        setup("a", line, "--join", "--yes");
        assertEquals(read("b/group.key"), Files.readString(options("a").key().file()));
        setup("b", "", "--yes", "--key-file", "none");
        assertEquals(List.of(), options("b").key().keys());
        assertThat(options("b").check().isPrivate()).isFalse();
    }

    @Test
    void refusedNtfyUrlIsReplacedByEitherWayOut() throws UsageException, IOException {
        setup("a", "", "--yes", "--bind", "127.0.0.1", "--sensor", "none");
        String options = read("a/peer.env");
        for (String fixed : List.of("ntfy://u:p@box/lab?tls=no&priority=5", "ntfys://u:p@box/lab?priority=5")) {
            write("a/peer.env", options + "PEER_NOTIFY=ntfy://u:p@box/lab\n");
            setup("a", "", "--yes", "--notify", fixed);
            assertEquals(List.of(fixed), options("a").all(Opt.NOTIFY));
        }
        assertEquals("ntfy://u:p@box/anna?tls=no", NtfyTopic.siblingUrl("ntfy://u:p@box/lab?reply=yes&tls=no", "anna"));
    }

    @Test
    void personKeepsHerBaseIfItSwitchesToTlsFromTheSameOrAUsualPort() throws IOException {
        write("a/peer.env", "PEER_NOTIFY=ntfys://u:p@box:8443/lab\n");
        HostOptions switched = options("a");
        Map.of("box:8443/lab", true, "box/lab", true, "box:2586/lab", true, "box:81/lab", false, "box/other", false, "other/lab", false)
                .forEach((before, keeps) -> {
                    String base = HostChannels.target(HostChannels.destinations("ntfy://" + before).getFirst());
                    assertEquals(keeps, HostChannels.hasBaseOf(new Person("Anna", 0, "salt", base), switched), before);
                });
    }

    private String setup(String host, String input, String... options) throws UsageException, IOException {
        return SetupCommandTest.run(dir, host, input, Stream.concat(Stream.of("--no-start"), Stream.of(options)).toArray(String[]::new));
    }

    private HostOptions options(String host) throws IOException {
        return new HostOptions(dir.resolve(host));
    }

    private String read(String file) throws IOException {
        return Files.readString(dir.resolve(file));
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(dir.resolve(file).getParent());
        Files.writeString(dir.resolve(file), text);
    }
}
