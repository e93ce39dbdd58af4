/**
 * Compares the CSV files of data directories in sequence order, without contacting the peers, and checks the logbook and a stopped peer's
 * journal for damage. {@link sensornet.replication.store.journal.Inspection} says where the rows should end. Memory use grows with the
 * number of sensors, not rows. Start with {@link Verify}.
 */
package sensornet.replication.verify;
