/**
 * Reads the CSV files of data directories in sequence order and compares them, without the peers. It knows only the documented form of the
 * files, and from {@link sensornet.store.Inspection} how far they should go. It needs a little memory for each sensor and none for each
 * row. Start with {@link sensornet.verify.Verify}.
 */
package sensornet.verify;
