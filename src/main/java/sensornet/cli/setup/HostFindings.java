package sensornet.cli.setup;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import sensornet.base.host.ToolOutput;
import sensornet.cli.common.Opt;
import sensornet.cli.common.RawOptions;
import sensornet.monitor.findings.MachineFindings;
import sensornet.monitor.status.DiskSpace;
import sensornet.replication.net.Adapter;
import sensornet.replication.net.BindAddress;
import sensornet.replication.store.csv.TrimGate;

/** Checks the computer itself, without needing a running peer. Each problem is returned as one line with a suggested fix. */
public final class HostFindings {
    private HostFindings() {
    }

    static Optional<String> network(String bind, Path sysfs) throws IOException {
        try {
            BindAddress.find(Hardware.checkInterface(bind, sysfs));
        } catch (IllegalArgumentException | IOException e) {
            return Optional.of(e.getMessage() + Adapter.adviceInsteadOf(bind));
        }
        return MachineFindings.attribute(sysfs.resolve("class/net/" + bind.replace(':', '_') + "/carrier")).equals("0")
                ? Optional.of("interface " + bind + " has no link: check its cable or Wi-Fi" + Adapter.adviceInsteadOf(bind))
                : Optional.empty();
    }

    /** Warns if systemd reports an unsynchronized clock, unless the host has a real-time clock, which suffices at offline sites. */
    static Optional<String> timeSource(Path sysfs) {
        return Files.exists(sysfs.resolve("class/rtc/rtc0"))
                || !ToolOutput.of("timedatectl", "show", "--property=NTPSynchronized", "--value").text().equals("no") ? Optional.empty()
                : Optional.of("the clock has no battery and no time server has set it, so readings may carry wrong times:"
                        + " sudo timedatectl set-ntp true, or add a real-time clock");
    }

    static Optional<String> disk(Path directory) {
        Path existing = ConfigFiles.nearestExisting(directory);
        try {
            FileStore store = Files.getFileStore(existing);
            boolean isReadOnly = store.isReadOnly() || refusesWrites(existing);
            if (!Files.isDirectory(existing) || isReadOnly) {
                return Optional.of("nothing can be written in " + directory + (Files.isDirectory(existing)
                        ? ": the disk is read-only or has failed, which is typical of a worn SD card; replace it"
                        : ": " + existing + " is a file; move it away"));
            }
            return Optional.ofNullable(DiskSpace.Room.of(store.getUsableSpace(), store.getTotalSpace(), -1, Double.NaN).warning())
                    .map(warning -> warning + ": free some space for " + directory + ", or see --keep-for");
        } catch (IOException e) {
            return Optional.empty(); // File system information is unavailable in a chroot.
        }
    }

    /** Writes and deletes a file. Since Linux 6.12, ext4 still shows itself as writable after an error has made it read-only. */
    private static boolean refusesWrites(Path directory) {
        try {
            Files.write(directory.resolve(".doctor-" + UUID.randomUUID()), new byte[1], StandardOpenOption.CREATE_NEW,
                    StandardOpenOption.SYNC, StandardOpenOption.DELETE_ON_CLOSE);
            return false;
        } catch (AccessDeniedException e) {
            return false; // Doctor may run as a user who can only read the directory.
        } catch (IOException e) {
            return directory.toFile().getUsableSpace() >= TrimGate.RESERVE; // A full disk gets its own warning.
        }
    }

    /** Returns a warning for each key, keystore or token file in the options that the service cannot read. */
    public static List<String> secretsClosedToService(RawOptions raw) {
        return Opt.SECRET_FILES.stream().filter(opt -> raw.isGiven(opt) && !opt.isNoKey(raw.value(opt).text()))
                .flatMap(opt -> readableByService(Path.of(raw.value(opt).text())).stream()).toList();
    }

    /** Warns if the file's permissions deny the service access. A trial read would prove nothing, since doctor may run as root. */
    static Optional<String> readableByService(Path secret) {
        try {
            PosixFileAttributes file = Files.readAttributes(secret, PosixFileAttributes.class);
            PosixFilePermission needed = permissionOfService(file);
            return file.permissions().contains(needed) ? Optional.empty() : Optional.of("the service cannot read " + secret
                    + ": sudo chgrp " + SystemService.USER + " " + secret + " && sudo chmod 640 " + secret);
        } catch (IOException e) {
            return Optional.empty(); // An inaccessible file is reported when the options are parsed.
        }
    }

    private static PosixFilePermission permissionOfService(PosixFileAttributes file) {
        if (file.owner().getName().equals(SystemService.USER)) {
            return PosixFilePermission.OWNER_READ;
        }
        if (file.group().getName().equals(SystemService.USER)) {
            return PosixFilePermission.GROUP_READ;
        }
        return PosixFilePermission.OTHERS_READ;
    }
}
