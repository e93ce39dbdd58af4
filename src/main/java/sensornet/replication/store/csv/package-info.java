/**
 * Writes the CSV files, checks them at startup, and repairs them. The files are derived from the journal, so a damaged file can be rebuilt.
 * Start with {@link CsvFiles}.
 */
package sensornet.replication.store.csv;
