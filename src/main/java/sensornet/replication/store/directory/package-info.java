/** Creates, locks and accesses the data directory on a real file system. Start with {@link DataDirectory}. */
package sensornet.replication.store.directory;
