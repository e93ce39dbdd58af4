package sensornet.findings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import sensornet.base.Internal;
import sensornet.internal.health.Finding;

/** What is wrong with the computer itself. A running peer reports it, and {@code doctor} looks also where none runs. */
@Internal
public final class MachineFindings {
    private static final Duration BACKUP_AGE = Duration.ofDays(3);

    private MachineFindings() {
    }

    /** @param built when this program was made; null if that is unknown */
    public static Optional<Finding> clock(String host, Instant now, Instant built) {
        return built == null || !now.isBefore(built) ? Optional.empty() : Optional.of(Finding.trouble("clock_unset", host,
                "its clock says " + LocalDate.ofInstant(now, ZoneOffset.UTC) + ", which is before this program was built",
                "run sudo timedatectl set-ntp true").meaning(host + " records its readings with the wrong date"));
    }

    /** A single look; a peer keeps its {@link VoltageWatch}. */
    public static Optional<Finding> power(String host, Path sysfs) {
        return new VoltageWatch(host, sysfs).look();
    }

    /**
     * By the files of {@code sensornet-backup.service}, neither of which the peer has to read. Its options count as the wish for a
     * backup, so a timer that never fires is found too.
     *
     * @param root of the file system
     */
    public static Optional<Finding> backup(String host, Path root, Instant now) {
        if (!Files.exists(root.resolve("etc/sensornet/backup.conf"))) {
            return Optional.empty();
        }
        long succeeded = root.resolve("var/lib/sensornet-backup/succeeded").toFile().lastModified(); // 0 if there is none
        Instant last = Instant.ofEpochMilli(succeeded);
        // In both directions, or a success under a clock that was years ahead would hide every failure until then.
        if (succeeded != 0 && Duration.between(last, now).abs().compareTo(BACKUP_AGE) < 0) {
            return Optional.empty();
        }
        return Optional.of(Finding.trouble("backup_old", host, host + ": " + backupTrouble(last, now),
                "on that host, run sudo systemctl start sensornet-backup; sudo journalctl -u sensornet-backup says why it fails"));
    }

    private static String backupTrouble(Instant lastSuccess, Instant now) {
        if (lastSuccess.equals(Instant.EPOCH)) {
            return "the backup has never succeeded";
        }
        LocalDate day = LocalDate.ofInstant(lastSuccess, ZoneId.systemDefault());
        if (lastSuccess.isAfter(now)) {
            return "the last backup is dated " + day + ", which is in the future, so its age is unknown";
        }
        return "the backup has not succeeded since " + day;
    }

    /** Of sysfs; empty if there is none. */
    public static String attribute(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            return "";
        }
    }
}
