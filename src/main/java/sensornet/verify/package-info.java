/**
 * Compares the CSV files of data directories in sequence order, without contacting the peers, and checks the logbook and a stopped peer's
 * journal for damage. {@link sensornet.store.Inspection} says where the rows should end. Memory use grows with the number of sensors, not
 * rows. Start with {@link sensornet.verify.Verify}.
 */
package sensornet.verify;
