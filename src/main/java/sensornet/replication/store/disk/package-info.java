/** Buffers and views of files that the other parts of the store share. Start with {@link FileView}. */
package sensornet.replication.store.disk;
