package sensornet.cli.command;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.util.UUID;
import sensornet.base.file.FileChanges;

/** Writes to a temporary file and renames it on {@link #commit}, so an existing file stays intact until the new one is complete. */
final class OutputFile implements Closeable {
    private final Path target;
    /** The temporary file, or null if the target is a device or pipe, which must be written directly. */
    private final Path part;
    private final FileChannel channel;

    OutputFile(Path file) throws IOException {
        target = Files.isRegularFile(file) ? file.toRealPath() : file;
        boolean isSpecial = Files.exists(target) && !Files.isRegularFile(target);
        part = isSpecial ? null : target.resolveSibling(".sensornet-" + UUID.randomUUID() + ".part");
        try {
            channel = part == null ? FileChannel.open(target, StandardOpenOption.WRITE)
                    : FileChannel.open(part, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw failed(e);
        }
        if (part != null) {
            part.toFile().deleteOnExit(); // Clean up after Ctrl-C, too.
        }
    }

    void write(byte[] bytes, int length) throws IOException {
        try {
            for (ByteBuffer rest = ByteBuffer.wrap(bytes, 0, length); rest.hasRemaining(); ) {
                channel.write(rest);
            }
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /** Returns whether the target is a regular file, and not a device or pipe such as /dev/stdout. */
    boolean isFile() {
        return part != null;
    }

    void commit() throws IOException {
        if (part == null) {
            return;
        }
        try {
            channel.force(true);
            channel.close();
            keepPermissions();
            FileChanges.PATIENT.replace(part, target);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private void keepPermissions() throws IOException {
        if (Files.exists(target) && Files.getFileAttributeView(target, PosixFileAttributeView.class) != null
                && !Files.getPosixFilePermissions(target).equals(Files.getPosixFilePermissions(part))) {
            Files.setPosixFilePermissions(part, Files.getPosixFilePermissions(target));
        }
    }

    private IOException failed(IOException e) {
        return new IOException("cannot write " + target + " (" + reason(e) + "): choose another --output", e);
    }

    private static String reason(IOException e) {
        if (e instanceof NoSuchFileException) {
            return "its directory does not exist";
        }
        if (e instanceof AccessDeniedException) {
            return "permission denied";
        }
        return e instanceof FileSystemException known ? known.getReason() : e.getMessage();
    }

    @Override
    public void close() throws IOException {
        channel.close();
        if (part != null) {
            FileChanges.PATIENT.delete(part);
        }
    }
}
