package sensornet.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.PeerConfig;
import sensornet.cli.common.ConfigReader;
import sensornet.cli.common.EmbeddedOptions;
import sensornet.cli.common.RawOptions;
import sensornet.cli.common.UsageException;
import sensornet.tls.GroupKey;
import sensornet.tls.TestCa;

/** The options that would open a group, or send a password unencrypted, unless the user has chosen that. */
class SafeDefaultsTest {
    @TempDir
    Path dir;

    private static PeerConfig read(String line) throws UsageException, IOException {
        return ConfigReader.read(RawOptions.read(List.of(line.split(" ")), Map.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--bind 192.0.2.1", "--bind 0.0.0.0 --sensor none", "--bind 192.0.2.1 --sensor mock --sensor stdin",
        "--bind 192.0.2.1 --sensor stdin --http-bind 192.0.2.1"})
    void peerOnANetworkNeedsAKeyOrAKeystoreOrNone(String line) throws UsageException, IOException {
        assertThatExceptionOfType(UsageException.class).isThrownBy(() -> read(line))
                .withMessageContainingAll("peer key --output group.key", "--key-file none", "--sensor mock");
        GroupKey.random().write(dir.resolve("key"));
        assertThat(read(line + " --key-file " + dir.resolve("key")).tls().keys()).hasSize(1);
        assertEquals("a", read(line + " " + String.join(" ", new TestCa("lab").store(dir, "a").options())).peerId());
        assertNull(read(line + " --key-file none").tls());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--bind 192.0.2.1 --sensor mock", "--bind 192.0.2.1 --sensor a=mock --sensor b=mock --keep-data",
        "--sensor stdin", "--bind 127.0.0.9 --sensor stdin", "--sensor stdin --http-bind 192.0.2.1"})
    void demoAndPeerOnLoopbackNeedNoKey(String line) throws UsageException, IOException {
        assertNull(read(line).tls());
    }

    @Test
    void embeddedPeerOnANetworkNeedsAKeyEvenWithAMockSensor() {
        assertThatExceptionOfType(UsageException.class)
                .isThrownBy(() -> EmbeddedOptions.read(List.of("--bind", "192.0.2.1", "--sensor", "mock", "--data-dir", dir.toString())))
                .withMessageContaining("needs a group key");
    }

    @ParameterizedTest
    @CsvSource({"ntfy://u:hunter2@box/t, ?", "ntfy://tk_hunter2@box:8080/t, ?", "ntfy://192.0.2.1/t?token=hunter2, &",
        "anna=ntfy://hunter2@127.example.org/t?auth=token, &"})
    void ntfyLoginForAnotherMachineNeedsTlsOrAnExplicitChoice(String url, String separator) throws UsageException, IOException {
        assertThatExceptionOfType(UsageException.class).isThrownBy(() -> read("--notify " + url))
                .withMessageContainingAll("ntfys://", "tls=no").withMessageNotContaining("hunter2");
        assertThat(destination(url + separator + "tls=no")).startsWith("http://");
        assertThat(destination(url.replace("ntfy:", "ntfys:"))).startsWith("https://");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ntfy://box/t", "ntfy://u:p@localhost/t", "ntfy://u:p@127.0.0.1:81/t", "ntfy://u:p@[::1]/t",
        "http://u:p@box/t"})
    void loopbackAndWebhooksAndUrlsWithoutALoginStayUnencrypted(String url) throws UsageException, IOException {
        assertThat(destination(url)).startsWith("http://");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ntfy://u:p@box/t?tls=yes", "ntfys://u:p@box/t?tls=no", "ntfy://u:p@box/t?tls=maybe"})
    void tlsParameterThatContradictsTheSchemeIsRefused(String url) {
        assertThatExceptionOfType(UsageException.class).isThrownBy(() -> read("--notify " + url)).withMessageContaining("tls=");
    }

    private static String destination(String url) throws UsageException, IOException {
        return read("--notify " + url).notifySettings().destinations().getFirst().sender().destination();
    }
}
