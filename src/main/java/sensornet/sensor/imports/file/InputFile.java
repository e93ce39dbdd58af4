package sensornet.sensor.imports.file;

import java.io.Closeable;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** A file to import. Its format is detected from its first bytes, not from its name. */
public final class InputFile implements Closeable {
    private static final int BUFFER = 64 << 10;

    /** Supplies the temporary file, which is created on the first call. */
    @FunctionalInterface
    interface Scratch {
        ScratchFile get() throws IOException;
    }

    /** Receives progress updates while a text file is read. */
    @FunctionalInterface
    public interface Progress {
        /** @param all the estimated total in bytes, which {@code done} may exceed or never reach */
        void at(long done, long all);
    }

    private final Path path;
    private final Progress progress;
    private long bytesRead;
    private long bytesExpected;
    private ScratchFile cells;
    /** A temporary copy of piped input, which cannot be read twice. Null for a regular file. */
    private ScratchFile copy;

    /** @param path the file, or null for standard input */
    public InputFile(Path path, Progress progress) {
        this.path = path;
        this.progress = progress;
    }

    /**
     * Returns the file's sheets, which stay readable until {@link #release}.
     *
     * @param separator a text file's column separator, where a space matches any run of spaces; empty to detect it
     * @param dash the meaning of a lone dash in labelled lines, and in a table that is separated by spaces
     * @param encoding a text file's encoding; empty to detect it
     */
    public List<Sheet> sheets(Optional<Character> separator, LoneDash dash, Optional<Charset> encoding) throws IOException {
        if (path != null && Files.isDirectory(path)) {
            throw new UnreadableFile("it is a directory: specify the files inside it instead");
        }
        long size = measure();
        FileLimits.checkSize(size, size);
        String magic;
        try (InputStream in = bytes()) {
            magic = new String(in.readNBytes(4), StandardCharsets.ISO_8859_1);
        }
        boolean isPacked = magic.startsWith("\u001f\u008b");
        bytesRead = 0;
        bytesExpected = (isPacked ? 3 : 2) * size; // One pass plans, one converts, and a third checks a gzip archive.
        if (magic.equals("PK\3\4")) {
            if (copy != null) {
                throw new UnreadableFile("a workbook cannot be read from a pipe: give its file name");
            }
            return new XlsxFile().read(path, scratch());
        }
        if (magic.equals("\u00d0\u00cf\u0011\u00e0")) {
            throw new UnreadableFile("it is an old-format or password-protected workbook: save it as XLSX or CSV, without a password");
        }
        if (magic.equals("%PDF")) {
            throw new UnreadableFile("it is a PDF: export the readings as CSV or XLSX with the logger's own program");
        }
        TextFile text = new TextFile(isPacked ? unpacked(size) : this::bytes, encoding);
        TextFormat format = new TextFormat(text, dash);
        return List.of(separator.isPresent() ? format.separated(separator.get()) : format.open(this::scratch));
    }

    /** Returns the input's size in bytes. A pipe has no size, so it is first copied to a temporary file. */
    private long measure() throws IOException {
        if (copy != null) {
            return copy.end();
        }
        return path != null && Files.isRegularFile(path) ? Files.size(path) : copy();
    }

    private TextFile.Opener unpacked(long size) throws IOException {
        try (InputStream packed = bytes(); InputStream in = new GZIPInputStream(packed, BUFFER)) {
            FileLimits.checkUnpacked(in, size);
        } catch (ZipException | EOFException e) {
            throw new UnreadableFile("the archive is damaged or cut off: copy it again, or import what zcat can still read of it", e);
        }
        return () -> new GZIPInputStream(bytes(), BUFFER);
    }

    private InputStream bytes() throws IOException {
        return new FilterInputStream(copy != null ? copy.from(0) : Files.newInputStream(path)) {
            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                progress.at(bytesRead, Math.max(1, bytesExpected));
                int n = in.read(bytes, from, length);
                bytesRead += Math.max(0, n);
                return n;
            }
        };
    }

    private long copy() throws IOException {
        try (InputStream in = path == null ? System.in : Files.newInputStream(path)) {
            copy = new ScratchFile();
            byte[] buffer = new byte[BUFFER];
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                copy.out().write(buffer, 0, n);
                FileLimits.checkSize(copy.end(), FileLimits.MAX_SIZE);
            }
        }
        return copy.end();
    }

    private ScratchFile scratch() throws IOException {
        if (cells == null) {
            cells = new ScratchFile();
        }
        return cells;
    }

    /** Frees the temporary file that backs the sheets. {@link #sheets} may be called again afterwards. */
    public void release() throws IOException {
        if (cells != null) {
            cells.close();
            cells = null;
        }
    }

    @Override
    public void close() throws IOException {
        release();
        if (copy != null) {
            copy.close();
        }
    }
}
