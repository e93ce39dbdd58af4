package sensornet.replication.store.disk;

/** A file that is only read. */
public abstract class ReadOnlyFile implements DiskFile {

    @Override
    public final void append(byte[] buf, int off, int len) {
        throw new UnsupportedOperationException("read only");
    }

    @Override
    public final void truncate(long newSize) {
        throw new UnsupportedOperationException("read only");
    }

    @Override
    public final void force() {
        throw new UnsupportedOperationException("read only");
    }
}
