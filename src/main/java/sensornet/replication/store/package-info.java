/**
 * Stores the journal, the CSV files derived from it, and the kept files (readings to resubmit). Start with {@link Store}.
 * It uses no threads or real files, so that it can be simulated. In a real peer, {@link StoreThread} runs it.
 *
 * <ul>
 * <li>{@code file}: buffers, a line scanner, and atomic file replacement.
 * <li>{@code log}: the journal with its sealed files, the kept files, and the highest promised view id.
 * <li>{@code csv}: writes, checks and rebuilds the CSV files, which {@link sensornet.csvfile} defines.
 * <li>{@code retention}: expires old readings, and archives them.
 * <li>{@code logbook}: the logbook's file.
 * </ul>
 *
 * <p>The write order is: journal, fsync, acknowledgement, commit mark, CSV rows. A truncation syncs the kept entries, then a
 * marker, and then shortens the journal and the CSV files. So the journal holds all acknowledged entries, and can rebuild the CSV files.
 */
package sensornet.replication.store;
