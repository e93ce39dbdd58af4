package sensornet.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import sensornet.cli.common.ConfigReader;
import sensornet.cli.common.RawOptions;
import sensornet.replication.store.directory.LoadedOptions;

/** Which differences between the option files and a running peer call for a restart. */
class RunningPeerTest {
    private static final Map<String, String> INTERVAL = Map.of("PEER_SENSOR_INTERVAL", "2s");

    private static LoadedOptions startedWith(Map<String, String> environment, String... args) throws Exception {
        return ConfigReader.read(RawOptions.read(List.of(args), environment)).loaded();
    }

    @Test
    void optionThatWasRemovedFromTheServicesFilesIsAChange() throws Exception {
        assertEquals(List.of("PEER_SENSOR_INTERVAL"), RunningPeer.changes(startedWith(INTERVAL), Map.of(), Optional.of(Map.of())));
    }

    @Test
    void optionFromADropInIsNoChange() throws Exception {
        assertEquals(List.of(), RunningPeer.changes(startedWith(INTERVAL), Map.of(), Optional.of(INTERVAL)));
    }

    @Test
    void withoutAKnownServiceOnlyTheVariablesInTheFilesCount() throws Exception {
        assertEquals(List.of("PEER_GROUP"), RunningPeer.changes(startedWith(INTERVAL), Map.of("PEER_GROUP", "lab"), Optional.empty()));
    }

    @Test
    void variableThatTheCommandLineOverridesIsNoChange() throws Exception {
        LoadedOptions loaded = startedWith(Map.of(), "--sensor-interval=5s");
        assertEquals(List.of(), RunningPeer.changes(loaded, INTERVAL, Optional.of(INTERVAL)));
    }

    @Test
    void letterThatJavaCouldNotDecodeIsNoChange() throws Exception {
        Map<String, String> inFiles = Map.of("ROOM", "K\u00fchlraum");
        assertEquals(List.of(), RunningPeer.changes(startedWith(Map.of("ROOM", "K\ufffd\ufffdhlraum")), inFiles, Optional.of(inFiles)));
    }
}
