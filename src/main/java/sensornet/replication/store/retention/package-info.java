/** Expires old readings from the CSV files, and archives them. Start with {@code CsvTrim}. */
package sensornet.replication.store.retention;
