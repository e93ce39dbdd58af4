package sensornet.imports.file;

import java.io.IOException;

/** Why a file cannot be imported: one line without the file's name. */
public final class UnreadableFile extends IOException {
    private static final long serialVersionUID = 1;

    public UnreadableFile(String line) {
        super(line);
    }

    public UnreadableFile(String line, Throwable cause) {
        super(line, cause);
    }
}
