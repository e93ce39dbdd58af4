package sensornet.cli.setup;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.Map;
import sensornet.base.file.FileChanges;

/** Writes files with secrets so that the service can read them and other users cannot. */
final class ConfigFiles {
    private ConfigFiles() {
    }

    /** Checks, without writing, that the directory is writable, so that setup fails before its questions and not after them. */
    static void checkWritable(Path directory) throws IOException {
        Path existing = nearestExisting(directory);
        if (!Files.isDirectory(existing)) {
            throw new IOException(existing + " is not a directory: give another --config-dir");
        }
        if (!Files.isWritable(existing)) {
            throw failure("write to", directory, new AccessDeniedException(existing.toString()));
        }
    }

    static Path nearestExisting(Path path) {
        Path parent = path.toAbsolutePath().getParent();
        return parent == null || Files.exists(path) ? path : nearestExisting(parent);
    }

    /** Replaces the files. All new contents are synced to temporary files first, so a full disk leaves the old files unchanged. */
    static void replace(Map<Path, byte[]> files) throws IOException {
        Map<Path, Path> staged = new LinkedHashMap<>();
        Path current = null;
        try {
            for (Map.Entry<Path, byte[]> file : files.entrySet()) {
                current = Files.exists(file.getKey()) ? file.getKey().toRealPath() : file.getKey().toAbsolutePath();
                Path directory = current.resolveSibling("");
                if (!Files.isDirectory(directory)) {
                    Files.createDirectories(directory);
                }
                Path next = Files.createTempFile(directory, ".setup", ".new");
                next.toFile().deleteOnExit();
                staged.put(next, current);
                Files.write(next, file.getValue(), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
                shareWithService(next, current);
            }
            for (Map.Entry<Path, Path> move : staged.entrySet()) {
                current = move.getValue();
                FileChanges.PATIENT.replace(move.getKey(), current);
            }
        } catch (IOException e) {
            throw failure("write", current, e);
        } finally {
            for (Path next : staged.keySet()) {
                Files.deleteIfExists(next);
            }
        }
    }

    /** Replaces a file with another one from the same directory, and keeps its owner. This needs no free space. */
    static void rename(Path next, Path file) throws IOException {
        try {
            shareWithService(next, file);
            FileChanges.PATIENT.replace(next, file);
        } catch (IOException e) {
            throw failure("write", file, e);
        }
    }

    private static void shareWithService(Path next, Path old) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(next, PosixFileAttributeView.class);
        if (view == null) {
            return;
        }
        if (Files.exists(old)) {
            view.setOwner(Files.getOwner(old));
        }
        try {
            view.setGroup(next.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByGroupName(SystemService.USER));
        } catch (IOException e) {
            return; // The package is not installed or the user is not root, so the peer will run as the file's owner.
        }
        view.setPermissions(PosixFilePermissions.fromString("rw-r-----"));
    }

    static IOException failure(String verb, Path file, IOException e) {
        return new IOException("cannot " + verb + " " + file + (e instanceof AccessDeniedException
                ? " (permission denied): run this command with sudo" : " (" + e.getMessage() + "): check the path and its disk"), e);
    }
}
