/** The interface to the files that the simulation replaces, with shared buffers and views. Start with {@link Disk}. */
package sensornet.replication.store.disk;
