package sensornet.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code ulimit -n} from Linux. Java's management classes know it too, but take megabytes of memory. */
final class OpenFileLimit {
    /** 0 if it is not known. */
    static final long OF_THIS_PROCESS = read(Path.of("/proc/self/limits"));

    private OpenFileLimit() {
    }

    /** The soft limit in that file; 0 if it has none. */
    static long read(Path limits) {
        try {
            Matcher line = Pattern.compile("(?m)^Max open files +(\\d{1,18}) ").matcher(Files.readString(limits));
            return line.find() ? Long.parseLong(line.group(1)) : 0;
        } catch (IOException otherSystem) {
            return 0;
        }
    }
}
