package sensornet.process.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.process.Commands;

/** What {@code scripts/sensornet-backup} does when something is wrong, with real restic. {@code WalkIT} restores a backup. */
class DailyBackupIT {
    /** In a user namespace without a mapping, not even root reads a file of mode 000. */
    private static final String BACKUP = "unshare --user " + Path.of("scripts", "sensornet-backup").toAbsolutePath() + " etc";

    @TempDir
    Path dir;

    @BeforeEach
    void configure() throws IOException {
        Commands.assumeWorks("unshare", "--user", "restic", "version");
        Files.createFile(Files.createDirectory(dir.resolve("etc")).resolve("backup.conf"));
    }

    /** Ends with the exit code. */
    private String run(String command) {
        return Commands.output("sh", "-c", "cd \"$0\"; export STATE_DIRECTORY=. RESTIC_CACHE_DIR=cache RESTIC_REPOSITORY=disk/repository"
                + " RESTIC_PASSWORD=secret; " + command + "; echo exit $?", dir.toString());
    }

    private void assertFails(String command, String words) {
        String said = run(command);
        assertTrue(said.contains(words) && said.endsWith("exit 1"), said);
    }

    @Test
    void backupFailsWithAMissingResticSettingOrAnUnreadableFile() {
        assertFails("RESTIC_PASSWORD= " + BACKUP, "set RESTIC_PASSWORD in etc/backup.conf");
        assertFails("RESTIC_REPOSITORY= " + BACKUP, "set RESTIC_REPOSITORY in etc/backup.conf");
        assertFalse(Files.exists(dir.resolve("disk")));

        assertFails("echo key >etc/group.key; chmod 0 etc/group.key; " + BACKUP, "the backup has failed");
        assertFalse(Files.exists(dir.resolve("succeeded")));
    }

    @Test
    void missingRepositoryIsRecreatedOnlyAfterTheConfigFileChanges() throws IOException {
        assertThat(run(BACKUP)).endsWith("exit 0");
        FileTime succeeded = Files.getLastModifiedTime(dir.resolve("succeeded"));

        assertFails("mv disk unmounted; " + BACKUP, "disk/repository");
        assertFalse(Files.exists(dir.resolve("disk")));
        assertEquals(succeeded, Files.getLastModifiedTime(dir.resolve("succeeded")));

        Files.setLastModifiedTime(dir.resolve("etc/backup.conf"), FileTime.from(Instant.now()));
        assertThat(run(BACKUP)).endsWith("exit 0");
    }

    @Test
    void missingPathFailsTheBackupButTheOtherPathsAreSaved() {
        assertFails(BACKUP + " archive", "archive does not exist");
        assertFalse(Files.exists(dir.resolve("succeeded")));
        assertThat(run("restic ls latest")).contains("/etc/backup.conf");
    }

    /** Restic's check takes the same exclusive lock as the deletion of old backups, and is killed as soon as it has that. */
    @Test
    void firstBackupSucceedsDespiteAStaleLockLeftByAKilledRestic() {
        String killed = "restic check & for i in $(seq 3000); do ls disk/repository/locks | grep -qx '[0-9a-f]*' && break;"
                + " sleep 0.01; done; kill -9 $!; wait";
        assertFails("restic init; " + killed + "; restic cat config", "already locked");
        String said = run(BACKUP);
        assertTrue(said.endsWith("exit 0"), said);
    }

    @Test
    void backupScriptDeletesOnlyItsOwnOldSnapshots() {
        String other = "restic backup etc && ";
        String listed = run("restic init && " + other + other + BACKUP + " && " + BACKUP + " && " + BACKUP + " && restic snapshots --json");
        assertTrue(listed.endsWith("exit 0"), listed);
        long own = listed.split("\"tags\":\\[\"sensornet\"]", -1).length - 1;
        assertTrue(own == 1 || own == 2, "the last of the day, and in later restics also the first of all: " + listed);
        assertEquals(own + 2, listed.split("\"short_id\"", -1).length - 1, listed);
    }
}
