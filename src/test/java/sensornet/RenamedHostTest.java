package sensornet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.internal.choice.ProbeState;
import sensornet.internal.choice.ProbeUse;
import sensornet.logbook.Logbook;
import sensornet.logbook.MemoryLogbooks;
import sensornet.store.Archive;

class RenamedHostTest {
    private static final String CONNECTED = "28-00000000000a";
    private static final String ELSEWHERE = "28-00000000000b";

    @Test
    void renamedHostTakesOverOnlyTheAddedProbesThatAreConnectedToIt() {
        Logbook logbook = new MemoryLogbooks(() -> 0).host("lab4");
        for (String serial : List.of(CONNECTED, ELSEWHERE)) {
            logbook.append("", new ProbeUse(serial, ProbeState.ADDED, ProbeState.NEW, "lab3", "lab3-" + serial, "").edit("Added"));
        }
        RenamedHost.probeEdits(logbook, List.of("lab3"), List.of(CONNECTED)).forEach(edit -> logbook.append("", edit));

        assertThat(ProbeUse.of(logbook, CONNECTED))
                .isEqualTo(new ProbeUse(CONNECTED, ProbeState.ADDED, ProbeState.NEW, "lab4", "lab3-" + CONNECTED, ""));
        assertThat(ProbeUse.of(logbook, ELSEWHERE).host()).isEqualTo("lab3");
    }

    @Test
    void renamedHostTakesOverOnlyItsOwnArchive(@TempDir Path archive) throws IOException {
        Path owner = Files.writeString(archive.resolve(Archive.OWNER), "lab3\n");
        Archive.takeOver(archive, List.of("lab2"), "lab5");
        assertThat(owner).hasContent("lab3");
        Archive.takeOver(archive, List.of("lab3"), "lab4");
        assertThat(owner).hasContent("lab4");
    }
}
