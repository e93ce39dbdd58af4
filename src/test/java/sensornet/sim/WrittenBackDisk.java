package sensornet.sim;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.random.RandomGenerator;
import sensornet.replication.store.MemoryDisk;
import sensornet.replication.store.disk.DiskFile;

/**
 * A disk whose operating system has written back other files than the journal before each power failure: all names and small files, and in
 * half of the cases all CSV rows. The CSV files then often keep rows that the journal lacks.
 */
final class WrittenBackDisk extends MemoryDisk {
    @Override
    public void crash(RandomGenerator random, Loss loss) {
        if (loss == Loss.UNFORCED) {
            super.crash(random, Loss.NONE);
            writeBack(random.nextBoolean());
        }
        super.crash(random, loss);
    }

    private void writeBack(boolean withRows) {
        try {
            forceDirectory();
            for (String name : list()) {
                if (!name.equals("journal") && (withRows || !name.endsWith(".csv"))) {
                    try (DiskFile file = open(name)) {
                        file.force();
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
