/**
 * The disk side of a peer: the journal, the CSV files made from it, the kept files beside it, and the thread that writes them
 * ({@link sensornet.store.StoreThread}). {@link sensornet.store.Store} itself knows neither threads nor real files, so that the simulation
 * can run the same code on a disk that loses bytes. Start with {@link sensornet.store.Store}.
 *
 * <ul>
 * <li>This package: the store, its threads, the data directory and the {@link sensornet.store.Disk} under it.
 * <li>{@code file}: buffers, a line scanner, and files that get their name when they are whole.
 * <li>{@code log}: the journal with its sealed files, the kept files and the promise.
 * <li>{@code csv}: writes, checks and rebuilds the CSV files, which {@link sensornet.csvfile} defines.
 * <li>{@code retention}: expires old readings, and archives them.
 * <li>{@code logbook}: the file of the logbook.
 * </ul>
 *
 * <p>Order on disk: journal, (force), acknowledgement, commit mark, CSV rows. For a cut: kept entries forced, a note of
 * the cut forced, journal, CSV files. So the journal always has everything that was acknowledged, and the CSV files can
 * always be made again from it.
 */
package sensornet.store;
