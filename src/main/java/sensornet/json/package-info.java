/** A small JSON reader and writer, for everything that a peer reports about itself. Start with {@link sensornet.json.JsonReader}. */
package sensornet.json;
