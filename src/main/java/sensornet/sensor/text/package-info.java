/**
 * Parses readings from text: CSV, JSON, {@code DATA} payloads, InfluxDB's line protocol, NMEA and the output of Arduino sketches. The text
 * comes from inputs such as standard input, programs and HTTP requests.
 *
 * <p>Start with {@link sensornet.sensor.text.StdinParser}, which detects a line's format. Each format's parser produces named fields, and
 * {@link sensornet.sensor.text.NamedFields} turns these into readings.
 *
 * <p>Sensor ids and columns are inferred from the field names. Alarm rules depend on them, so existing ids and columns take precedence over
 * a new guess. See {@link sensornet.sensor.text.KeptColumns}.
 */
package sensornet.sensor.text;
