package sensornet.replication.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.replication.csvfile.CsvName;
import sensornet.replication.store.directory.DataDirectory;
import sensornet.replication.store.directory.NewDirectories;
import sensornet.replication.store.directory.Places;
import sensornet.replication.store.directory.RealDisk;
import sensornet.replication.store.journal.Journal;
import sensornet.replication.store.journal.KeepMark;
import sensornet.replication.store.journal.RunMark;
import sensornet.replication.store.logbook.LogbookScan;

/**
 * Prepares a locked directory for a startup without {@code --keep-data}. It moves aside whatever the {@link Store} may neither continue nor
 * delete, so no real data is lost, and no mock readings end up in a real sensor's file.
 */
public final class EarlierRun {
    private static final Logger LOG = LoggerFactory.getLogger(EarlierRun.class);
    private static final String FOLDER = "moved-aside";
    private static final int START_BYTES = 11;

    private final Path directory;
    private final Optional<RunMark> mark;

    /** @throws IOException with one line, if the directory was used with {@code --keep-data} */
    public EarlierRun(Path directory) throws IOException {
        KeepMark.refuse(directory);
        this.directory = directory;
        mark = RunMark.in(directory);
    }

    /**
     * Prepares for a real run, which continues whatever is left.
     *
     * @param realIds the ids of the new run's other sources
     * @return the directory's next mark
     */
    public RunMark prepareToContinue(RunMark next, Set<String> realIds) throws IOException {
        if (mark.isEmpty() || !next.mayContinue(mark.get()) || wouldMix(mark.get(), next, realIds)) {
            moveAside();
            return next;
        }
        Set<String> mockIds = new HashSet<>(mark.get().mockIds());
        mockIds.addAll(next.mockIds());
        return new RunMark(next.group(), false, mockIds);
    }

    /** A run can have both kinds of sources, and a sensor id can pass from one kind to the other. */
    private boolean wouldMix(RunMark earlier, RunMark next, Set<String> realIds) {
        boolean mocksARealSensor = next.mockIds().stream()
                .anyMatch(id -> !earlier.mockIds().contains(id) && Files.exists(directory.resolve(CsvName.of(id))));
        return mocksARealSensor || !Collections.disjoint(earlier.mockIds(), realIds);
    }

    /** Prepares for a mock run, which deletes whatever is left. */
    public void prepareForMock() throws IOException {
        boolean wasMock = mark.filter(RunMark::isMock).isPresent();
        if (!wasMock || !hasJournal() || mayHaveChangesOfAPerson()) {
            moveAside();
        }
    }

    /** Prepares for {@code --keep-data=false}, which deletes the files of any peer. Without a journal, they may be somebody else's. */
    public void prepareToClear() throws IOException {
        if (!hasJournal()) {
            moveAside();
        }
    }

    private boolean mayHaveChangesOfAPerson() throws IOException {
        Set<String> authors = new HashSet<>();
        LogbookScan scan = LogbookScan.of(directory, event -> event.author().isEmpty() || !authors.add(event.author()));
        return !authors.isEmpty() || scan.damagedLines() > 0;
    }

    /** People name their own files "journal" too, so the file must begin with a checksum. It is empty until the first view. */
    private boolean hasJournal() throws IOException {
        Path file = directory.resolve(Journal.NAME);
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(START_BYTES), StandardCharsets.ISO_8859_1).matches("([0-9a-f]{8} [A-Z] )?");
        }
    }

    /** The files get a data directory of their own, so that every command can still read them. */
    private void moveAside() throws IOException {
        List<String> names = new ArrayList<>(new Places(directory).files());
        names.removeAll(Store.STAYS);
        if (names.isEmpty()) {
            return;
        }
        if (Files.exists(directory.resolve(RunMark.NAME))) {
            names.add(0, RunMark.NAME); // After a crash in between, no startup continues or deletes the rest.
        }
        Path all = directory.resolveSibling(FOLDER);
        try {
            Path dataDir = newFolderIn(Files.createDirectories(all));
            Path target = Files.copy(directory, dataDir.resolve(directory.toFile().getName())); // The copy is empty, and has the same mode.
            List.of(all, dataDir, target).forEach(NewDirectories::forceName); // Otherwise a power failure could lose the moved files.
            for (String name : names) {
                Files.move(directory.resolve(name), target.resolve(name));
            }
            new RealDisk(target).forceDirectory();
            // In another group, the files would merge with that group's history.
            String group = mark.map(earlier -> "--group " + earlier.group()).orElse("and the --group that they belong to");
            LOG.warn("{}: moved the files that were there to {}, because this startup does not continue them. To use them, give"
                    + " --data-dir {} --peer-id {} --keep-data {}", directory, target, dataDir, target.toFile().getName(), group);
        } catch (IOException e) {
            throw new IOException("data directory " + directory + " has files that cannot be moved into " + all + " ("
                    + DataDirectory.reason(e) + "); nothing was deleted; give --keep-data, or choose another --peer-id or --data-dir", e);
        }
    }

    private static Path newFolderIn(Path parent) throws IOException {
        for (int n = 1; ; n++) {
            try {
                return Files.createDirectory(parent.resolve(Integer.toString(n)));
            } catch (FileAlreadyExistsException e) {
                LOG.trace("folder {} is taken", n);
            }
        }
    }
}
