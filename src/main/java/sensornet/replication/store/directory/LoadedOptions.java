package sensornet.replication.store.directory;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import sensornet.base.file.FileChanges;
import sensornet.base.file.FileMode;
import sensornet.replication.store.disk.SideFile;
import sensornet.tls.SecretFiles;

/**
 * Hashes of the environment variables and secret files that a peer has loaded. They show whether it needs a restart.
 *
 * <p>A hash could reveal a weak password. So only the peer's user and group can read the file, as with the change token. Each hash also
 * includes Linux's random id of the current boot, which a copy of the directory lacks. Other systems have no such id, and get no file.
 */
public final class LoadedOptions {
    public static final String NAME = "loaded-options";
    /** The keys of these two entries cannot be a variable's name or an absolute path. */
    private static final String PID = "=pid";
    private static final String BOOT = "=boot";
    private static final String IGNORED = "ignored";
    private static final int MAX_BYTES = 1 << 20;

    private final Optional<String> bootId = contents(new File("/proc/sys/kernel/random/boot_id"));
    private final Properties hashes = new Properties();

    private LoadedOptions() {
    }

    /** @param overridden the variables whose values do not matter, because the command line gives the option */
    public LoadedOptions(Map<String, String> environment, List<String> overridden, List<File> secrets) {
        // Without a UTF-8 locale, Java replaces letters such as ö with U+FFFD.
        environment.forEach((name, value) -> hashes.setProperty(name, value.contains("\ufffd") ? IGNORED : hash(value)));
        overridden.forEach(name -> hashes.setProperty(name, IGNORED));
        hashes.setProperty("LC_ALL", IGNORED); // The launcher may change this variable.
        secrets.forEach(file -> contents(file).ifPresent(text -> hashes.setProperty(file.getAbsolutePath(), hash(text))));
        hashes.setProperty(PID, Long.toString(ProcessHandle.current().pid()));
        hashes.setProperty(BOOT, hash(""));
    }

    /** Returns what the running peer has loaded, or empty if that is unknown, for example without permission. */
    public static Optional<LoadedOptions> in(Path directory) {
        LoadedOptions loaded = new LoadedOptions();
        try (InputStream in = Files.newInputStream(directory.resolve(NAME))) {
            loaded.hashes.load(in);
            boolean isRunning = ProcessHandle.of(Long.parseLong(loaded.hashes.getProperty(PID))).isPresent();
            return isRunning && loaded.hash("").equals(loaded.hashes.getProperty(BOOT)) ? Optional.of(loaded) : Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Replaces the file. The caller must have locked the directory. */
    public void write(Path directory) throws IOException {
        if (bootId.isEmpty()) {
            return;
        }
        // A member of the group must be able to back up the whole directory.
        Path next = Files.createTempFile(directory, NAME, SideFile.TEMP, FileMode.of(directory, "rw-r-----"));
        try (OutputStream out = Files.newOutputStream(next)) {
            if (!SecretFiles.isOpenToOthers(next)) { // Some file systems, such as FAT, ignore permissions.
                hashes.store(out, null);
                FileChanges.PATIENT.replace(next, directory.resolve(NAME));
            }
        } finally {
            FileChanges.PATIENT.delete(next);
        }
    }

    /** Returns the names of these variables that have other values in the peer, and of the options that only the peer has. */
    public List<String> changedVariables(Map<String, String> variables) {
        Set<String> names = new TreeSet<>(variables.keySet());
        hashes.stringPropertyNames().stream().filter(name -> name.startsWith("PEER_")).forEach(names::add);
        return names.stream().filter(name -> !matches(name, variables.getOrDefault(name, ""))).toList();
    }

    /** Returns the paths of the secret files that have other contents now. */
    public List<String> changedFiles() {
        return hashes.stringPropertyNames().stream().filter(name -> name.startsWith("/"))
                .filter(path -> contents(new File(path)).filter(text -> !matches(path, text)).isPresent()).sorted().toList();
    }

    private boolean matches(String name, String value) {
        String loaded = hashes.getProperty(name, hash("")); // An unset variable is the same as an empty one.
        return loaded.equals(IGNORED) || loaded.equals(hash(value));
    }

    private String hash(String text) {
        return UUID.nameUUIDFromBytes((bootId.orElse("") + text).getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Returns the file's bytes as hex digits. A pipe is skipped, because reading it again could block. */
    private static Optional<String> contents(File file) {
        if (!file.isFile()) {
            return Optional.empty();
        }
        try (InputStream in = new FileInputStream(file)) {
            return Optional.of(HexFormat.of().formatHex(in.readNBytes(MAX_BYTES)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
