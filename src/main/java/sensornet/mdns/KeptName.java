package sensornet.mdns;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;
import sensornet.base.file.FileChanges;

/**
 * The name that a conflict has left to this host. It is kept in a file, so that two groups do not swap names after a power cut.
 *
 * @param number see {@link NameClaim#number}
 * @param rival the address of the host that has the group's own name
 */
record KeptName(String group, int number, String rival) {
    static final String FILE = "mdns-name";

    /** The group's own name if the file is missing, damaged, or of another group. */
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
