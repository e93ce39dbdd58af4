package sensornet.process.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.process.Commands;
import sensornet.process.Jar;
import sensornet.process.SmallDisk;
import sensornet.process.TerminalSession;
import sensornet.replication.store.directory.RenameMark;

/** Setup and doctor with a disk that is full, has failed, or is not the one that the service uses. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "mounts file systems")
class SetupDiskIT extends SetupSite {
    @ParameterizedTest
    @ValueSource(strings = {"--fsync", "--peer-id b --copy=false"})
    void rollbackWorksOnAFullDisk(String change) throws IOException {
        try (SmallDisk disk = new SmallDisk(etc.resolveSibling("etc-full"))) {
            install("full");
            firstSetup("--force"); // The small disk is in memory, which setup asks about.
            Files.createFile(Files.createDirectories(etc.resolve("data/full")).resolve("journal"));
            String before = Files.readString(etc.resolve("peer.env"));
            Commands.run("chown", "nobody", etc.resolve("peer.env").toString());
            Files.createFile(etc.resolve("restarting"));
            try (TerminalSession setup = setup("--yes --force " + change)) {
                setup.await("Starting");
                new RenameMark(etc.resolve("data/b")).moveData(); // A renamed peer does this before it can fail.
                disk.fill();
                Files.move(etc.resolve("restarting"), etc.resolve("broken"));
                setup.awaitExit(1);
                assertThat(setup.screen()).contains("the old options were restored");
            }
            assertEquals(before, Files.readString(etc.resolve("peer.env")));
            assertEquals("nobody", Files.getOwner(etc.resolve("peer.env")).getName());
            new RenameMark(etc.resolve("data/full")).moveData();
            assertTrue(Files.exists(etc.resolve("data/full/journal")));
            assertThat(doctor()).contains("free some space").doesNotContain("read-only");
        }
    }

    @Test
    void doctorReportsAnExt4ThatRefusesWritesAfterAnError() throws IOException {
        String image = peers.dir().resolve("card.img").toString();
        Path data = Files.createDirectory(etc.resolve("data"));
        Commands.assumeWorks("mkfs.ext4", "-q", image, "16M");
        Commands.assumeWorks("mount", "-o", "loop,errors=remount-ro", image, data.toString());
        try {
            assertThat(doctor()).doesNotContain("nothing can be written");
            assertThat(data.toFile().list()).containsExactly("lost+found");
            Path device = Path.of(Files.getFileStore(data).name()).getFileName();
            Files.writeString(Path.of("/sys/fs/ext4").resolve(device).resolve("trigger_fs_error"), "worn card");
            assertThat(doctor()).contains("nothing can be written", "worn SD card");
        } finally {
            Commands.tryToRun("umount", "-l", data.toString());
        }
    }

    /** Runs a shell script with its own copy of /etc, in which {@code peer} is the jar. */
    private String withOwnEtc(String script) throws IOException {
        String overlay = "cd \"$0\"; mount -t tmpfs tmpfs layers; mkdir layers/upper layers/work;"
                + " mount -t overlay overlay -o lowerdir=/etc,upperdir=layers/upper,workdir=layers/work /etc;";
        Files.createDirectories(etc.resolve("layers"));
        Commands.assumeWorks("unshare", "--mount", "sh", "-ec", overlay, etc.toString());
        return Commands.output("unshare", "--mount", "sh", "-ec", overlay + " rm -rf /etc/sensornet; PATH=$0:$PATH;"
                + " peer() { " + Jar.inShell() + " \"$@\" 2>&1 || echo \"exit $?\"; }; " + script, etc.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--data-dir /mnt/ssd", "--log-dir /mnt/ssd", "--keep-data false"})
    void setupRefusesAnOptionThatTheServiceWouldIgnore(String option) throws IOException {
        String out = withOwnEtc("peer setup --yes --force --no-start --bind 127.0.0.1 --sensor none " + option.replace(' ', '=')
                + "; test -e /etc/sensornet || echo nothing written");
        assertThat(out).contains("the service ignores " + option, "exit 2", "nothing written");
    }

    @Test
    void setupAcceptsTheServicesOwnDataDirectoryAndDoctorReportsAnotherOne() throws IOException {
        Files.writeString(etc.resolve("systemctl"), "#!/bin/sh\necho /etc/sensornet/peer.env\n");
        String out = withOwnEtc("peer setup --yes --force --no-start --bind 127.0.0.1 --sensor none --data-dir /var/lib/sensornet/;"
                + " mount -t tmpfs tmpfs /var/lib; sed -i s,/var/lib/sensornet,/mnt/ssd, /etc/sensornet/peer.env; peer doctor");
        assertThat(out).contains("Wrote /etc/sensornet", "the service ignores --data-dir /mnt/ssd", "'Using another disk'");
    }
}
