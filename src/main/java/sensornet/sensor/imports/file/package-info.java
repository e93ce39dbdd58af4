/**
 * Turns a file of any supported format into records of cells, and finds the tables among them. Start with
 * {@link InputFile}.
 *
 * <p>The format is detected from the file's content, not its name. Every format becomes a {@link Sheet} of text
 * records, which are streamed instead of held in memory. An import reads the records more than once, so piped input and formats that are
 * slow to parse are buffered in a temporary file.
 */
package sensornet.sensor.imports.file;
