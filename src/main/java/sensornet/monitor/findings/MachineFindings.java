package sensornet.monitor.findings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import sensornet.domain.health.Finding;

/** Checks the computer's clock, power supply and backups. {@code doctor} checks the clock and power even if no peer is running. */
public final class MachineFindings {
    private static final Duration MAX_BACKUP_AGE = Duration.ofDays(3);

    private MachineFindings() {
    }

    /** Returns a finding if the clock is earlier than the program's build time. {@code built} is null if that time is unknown. */
    public static Optional<Finding> clock(String host, Instant now, Instant built) {
        return built == null || !now.isBefore(built) ? Optional.empty() : Optional.of(Finding.trouble("clock_unset", host,
                "its clock says " + LocalDate.ofInstant(now, ZoneOffset.UTC) + ", which is before this program was built",
                "run sudo timedatectl set-ntp true").meaning(host + " records its readings with the wrong date"));
    }

    /** Checks once for undervoltage. A running peer instead keeps one {@link VoltageWatch} across checks. */
    public static Optional<Finding> power(String host, Path sysfs) {
        return new VoltageWatch(host, sysfs).poll();
    }

    /**
     * Returns a finding if a backup is configured but has not succeeded in the last three days, even if its timer has never fired. Uses
     * only the metadata of the files of {@code sensornet-backup.service}, so the peer needs no permission to read them.
     *
     * @param root the root of the file system
     */
    public static Optional<Finding> backup(String host, Path root, Instant now) {
        if (!Files.exists(root.resolve("etc/sensornet/backup.conf"))) {
            return Optional.empty();
        }
        long succeeded = root.resolve("var/lib/sensornet-backup/succeeded").toFile().lastModified(); // This is 0 if the file is missing.
        Instant last = Instant.ofEpochMilli(succeeded);
        // Use the absolute age, so that a success dated years ahead by a wrong clock does not hide every failure until that date.
        if (succeeded != 0 && Duration.between(last, now).abs().compareTo(MAX_BACKUP_AGE) < 0) {
            return Optional.empty();
        }
        return Optional.of(Finding.trouble("backup_old", host, host + ": " + backupProblem(last, now),
                "on that host, run sudo systemctl start sensornet-backup; sudo journalctl -u sensornet-backup says why it fails"));
    }

    private static String backupProblem(Instant lastSuccess, Instant now) {
        if (lastSuccess.equals(Instant.EPOCH)) {
            return "the backup has never succeeded";
        }
        LocalDate day = LocalDate.ofInstant(lastSuccess, ZoneId.systemDefault());
        if (lastSuccess.isAfter(now)) {
            return "the last backup is dated " + day + ", which is in the future, so its age is unknown";
        }
        return "the backup has not succeeded since " + day;
    }

    /** Returns the trimmed contents of a sysfs attribute file, or "" if it is missing or unreadable. */
    public static String attribute(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            return "";
        }
    }
}
