package sensornet.replication.store.csv;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.replication.csvfile.CsvName;
import sensornet.replication.store.disk.Disk;

/**
 * Moves away what stands in the place of a CSV file and cannot be written: a file that somebody has made read-only or copied as another
 * user, a directory, a link to nowhere. What cannot even be moved, such as an immutable file, stays, and the rows go into a file beside it.
 */
public final class Obstacles {
    private static final Logger LOG = LoggerFactory.getLogger(Obstacles.class);
    private final Disk disk;
    /** The files that are beside their places, once a warning has said so. */
    private final Set<String> said = new HashSet<>();

    Obstacles(Disk disk) {
        this.disk = disk;
    }

    /** Call it at the start, before any CSV file is opened: the files are made anew then. */
    public void clear() throws IOException {
        List<String> names = disk.unusable(CsvName.SUFFIX);
        for (String name : names) {
            move(name);
        }
        List<String> moved = names.stream().filter(name -> !said.contains(name)).toList();
        if (!moved.isEmpty()) {
            LOG.warn("{}: {} CSV files could not be written and are kept as NAME{}: {}", disk, moved.size(), FileWatch.REPLACED,
                    CsvCheck.some(moved));
        }
    }

    /** Renames what has that name, if anything has it. */
    void move(String name) throws IOException {
        if (disk.vacate(name, CsvName.sensor(name) + FileWatch.REPLACED)) {
            if (said.remove(name)) {
                LOG.info("{}: {} has its place again", disk, name);
            }
        } else if (said.add(name)) {
            String other = disk.list().stream().filter(n -> n.equalsIgnoreCase(name) && !n.equals(name)).findFirst().orElse(null);
            LOG.warn("{}: the rows of {} go to {}.beside, because {}", disk, name, name, other == null
                    ? "what has its name can neither be written nor renamed: close it if a program has it open; "
                            + "otherwise make it writable, or delete it"
                    : "this disk takes its name and " + other + " for the same: give one of the sensors another id");
        }
    }

    /** Tries again to move what could not be moved. */
    void retry() throws IOException {
        for (String name : disk.taken(CsvName.SUFFIX)) {
            move(name);
        }
    }
}
