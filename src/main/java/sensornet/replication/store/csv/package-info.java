/**
 * Writes the CSV files, checks them at startup, and repairs them. The files are derived from the journal, so a damaged file can be rebuilt.
 * Start with {@link CsvFiles}. {@link CsvTrim} removes expired rows, and {@link Archive} saves them first.
 */
package sensornet.replication.store.csv;
