package sensornet.http.mdns;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;
import sensornet.base.file.FileChanges;

/**
 * This host's mDNS name. After a conflict it is saved in a file, so that two groups do not swap names after a power failure.
 *
 * @param number 1 for {@code GROUP.local}, 2 for {@code GROUP-2.local}, and so on
 * @param rival the address of the host that took {@code GROUP.local}; empty if there was no conflict
 */
record KeptName(String group, int number, String rival) {
    static final String FILE = "mdns-name";

    /** Returns the saved name, or {@code GROUP.local} if the file is missing, is damaged or belongs to another group. */
    static KeptName read(Path directory, String group) {
        try {
            Matcher kept = Pattern.compile(Pattern.quote(group) + "-([1-9]\\d?)\\.local ([\\d.]{7,15})\n")
                    .matcher(Files.readString(directory.resolve(FILE)));
            return kept.matches() ? new KeptName(group, Integer.parseInt(kept.group(1)), kept.group(2)) : plain(group);
        } catch (IOException e) {
            return plain(group);
        }
    }

    static KeptName plain(String group) {
        return new KeptName(group, 1, "");
    }

    String name() {
        return group + (number == 1 ? "" : "-" + number) + ".local";
    }

    void write(Path directory) {
        try {
            if (number == 1) {
                FileChanges.PATIENT.delete(directory.resolve(FILE));
            } else {
                Files.writeString(directory.resolve(FILE), name() + " " + rival + "\n");
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(KeptName.class).debug("{} is not written; the next start probes anew", FILE, e);
        }
    }
}
