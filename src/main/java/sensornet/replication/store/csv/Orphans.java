package sensornet.replication.store.csv;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.replication.csvfile.CsvHeader;
import sensornet.replication.csvfile.CsvLine;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.disk.SideFile;
import sensornet.replication.store.journal.LineScanner;

/** Saves CSV rows that the journal may lack in a separate file, which is forced before the CSV file is made anew. */
public final class Orphans {
    private static final Logger LOG = LoggerFactory.getLogger(Orphans.class);
    private static final String NAME = "orphaned-rows-";
    private final Disk disk;
    private final long trimmed;
    private String lastFile;
    private SideFile aside;
    private String name;
    private long rows;

    /** @param trimmed rows up to here are not saved: the journal has them, or they were too old */
    public Orphans(Disk disk, long trimmed) {
        this.disk = disk;
        this.trimmed = trimmed;
    }

    /** Saves the whole rows behind {@link #trimmed}. Of any other number the journal has the reading, however the file spells or sorts it. */
    public void takeFrom(String file, DiskFile old) throws IOException {
        takeFrom(file, old, 0);
    }

    /** @param from where a line begins; the journal has all rows before it */
    void takeFrom(String file, DiskFile old, long from) throws IOException {
        CsvHeader header = CsvHeader.read(old);
        for (LineScanner lines = new LineScanner(old, from); lines.next(); ) {
            if (lines.complete && CsvLine.sequence(lines.buf, lines.from, lines.to) > trimmed) {
                save(file, header, lines);
            }
        }
    }

    private void save(String file, CsvHeader header, LineScanner line) throws IOException {
        if (aside == null) {
            name = SideFile.nextName(disk, NAME);
            aside = new SideFile(disk, name);
        }
        if (!file.equals(lastFile)) {
            lastFile = file;
            byte[] names = CsvHeader.line(header == null ? List.of() : header.further()); // so that --sensor stdin can read the rows
            aside.buffer().put(names, 0, names.length);
        }
        aside.buffer().put(line.buf, line.from, line.to).put('\n');
        rows++;
    }

    public void finish() throws IOException {
        finish(what -> LOG.warn("{}: {}", disk, what));
    }

    void finish(Consumer<String> log) throws IOException {
        if (aside != null) {
            aside.finish();
            log.accept(rows + " CSV rows behind number " + trimmed + " were saved in " + name);
        }
    }
}
