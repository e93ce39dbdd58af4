/** Writes a stream of readings in the formats that other programs read. Start with {@link RowFormat}. */
package sensornet.feed.format;
