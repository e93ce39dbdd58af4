package sensornet.sim;

import java.util.function.Function;
import sensornet.replication.store.MemoryDisk;

/**
 * What is simulated: which protocol, over which codec and which disks.
 *
 * @param logbook whether peers keep a logbook. Its messages make a seed take another course, and the deliberate defects name seeds
 */
record Environment(ProtocolUnderTest.Factory protocol, WireFormat wire, Function<MemoryDisk, SimDisk> disks, boolean logbook) {
    /** The product. */
    static final Environment REAL = new Environment(RealProtocol::new, new CodecFormat(), StoreOnDisk::new);

    static final Environment WITH_LOGBOOK = new Environment(REAL.protocol, REAL.wire, REAL.disks, true);

    Environment(ProtocolUnderTest.Factory protocol, WireFormat wire, Function<MemoryDisk, SimDisk> disks) {
        this(protocol, wire, disks, false);
    }
}
