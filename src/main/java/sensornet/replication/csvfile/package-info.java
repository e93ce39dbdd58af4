/**
 * Defines and reads the format of a sensor's CSV file. No cell is ever quoted, and rows are in sequence order. Start with
 * {@link CsvRow}.
 *
 * <ul>
 * <li>{@link CsvName} defines the file's name.
 * <li>{@link CsvHeader} is the first line, which names the columns.
 * <li>{@link CsvLine} inspects a raw line, and checks that it has the form that a peer writes.
 * <li>{@link CsvRow} parses a row's cells in place; {@link StoredRow} is an immutable copy.
 * <li>{@link SensorFile} reads the newest rows, and {@link CsvBlocks} any part, while a peer appends.
 * <li>{@link WrittenFiles} holds the checksums against which reads are verified.
 * </ul>
 *
 * <p>The package {@code store.csv} writes the rows, directly from the bytes of the journal.
 */
package sensornet.replication.csvfile;
