package sensornet.base.file;

import java.nio.file.FileSystemException;
import sensornet.base.Internal;

/** Another program has a file open and does not share it. What was asked for has not happened. */
@Internal
public final class FileHeld extends FileSystemException {
    private static final long serialVersionUID = 1L;

    /** Java does not pass on Windows' error number, so the cause is likely and not certain. The system's words stay in the text. */
    FileHeld(FileSystemException refusal) {
        super(refusal.getFile(), null, "another program seems to have it open, so close it there; Windows says: "
                + (refusal.getReason() == null ? "access denied" : refusal.getReason().strip()));
        initCause(refusal);
    }
}
