/**
 * Compares the CSV files of data directories in sequence order, without contacting the peers. It relies only on the documented file format,
 * and on {@link sensornet.store.Inspection} for where the rows should end. Memory use grows with the number of sensors, not rows. Start
 * with {@link sensornet.verify.Verify}.
 */
package sensornet.verify;
