/**
 * Stores the journal, which holds every reading in the agreed order, and its auxiliary files. New entries are appended to the <em>growing
 * file</em>. Older entries are compressed into immutable <em>sealed files</em>. Start with {@link Journal}.
 *
 * <p>The classes named {@code ...Repair} rebuild damaged parts of the journal from the CSV files. They use these terms:
 *
 * <ul>
 * <li><em>origin</em>: the peer process that took a reading. Each origin numbers its readings, and a restart creates a new origin.
 * <li><em>run</em>: a journal line with consecutive readings from one origin.
 * <li><em>hole</em>: a range of damaged lines.
 * <li><em>stand-in</em>: a placeholder for an origin that cannot be recovered. CSV rows do not record their origin.
 * </ul>
 */
package sensornet.replication.store.journal;
