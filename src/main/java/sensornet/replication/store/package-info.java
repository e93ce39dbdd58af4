/**
 * Stores the journal, the CSV files derived from it, and the kept files (readings to resubmit). Start with {@link Store}. It uses no
 * threads or real files, so that it can be simulated. In a real peer, {@link StoreThread} runs it. Each subpackage uses only those listed
 * after it:
 *
 * <ul>
 * <li>{@code retention}: decides which readings have expired.
 * <li>{@code csv}: writes, checks, rebuilds, trims and archives the CSV files, which {@link sensornet.replication.csvfile} defines.
 * <li>{@code directory}: the data directory on a real file system, with its lock.
 * <li>{@code journal}: the journal with its sealed files, the kept files, and the highest promised view id.
 * <li>{@code logbook}: the logbook's file.
 * <li>{@code disk}: the interface to the files, buffers, and atomic file replacement.
 * </ul>
 *
 * <p>The write order is: journal, fsync, acknowledgement, commit mark, CSV rows. A truncation syncs the kept entries, then a marker, and
 * then shortens the journal and the CSV files. So the journal holds all acknowledged entries, and can rebuild the CSV files.
 */
package sensornet.replication.store;
