package sensornet.replication.store.directory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code ulimit -n} from Linux. Java's management classes know it too, but take megabytes of memory. */
final class OpenFileLimit {
    /** This process's limit on open files, or 0 if it is unknown. */
    static final long OF_THIS_PROCESS = read(Path.of("/proc/self/limits"));

    private OpenFileLimit() {
    }

    /** Returns the soft limit on open files, or 0 if {@code limits} is unreadable or gives no number. */
    static long read(Path limits) {
        try {
            Matcher line = Pattern.compile("(?m)^Max open files +(\\d{1,18}) ").matcher(Files.readString(limits));
            return line.find() ? Long.parseLong(line.group(1)) : 0;
        } catch (IOException otherSystem) {
            return 0;
        }
    }
}
