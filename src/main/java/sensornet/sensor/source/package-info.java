/**
 * The types that all sensor sources share: readings, options, and the sink that receives the readings. Start with
 * {@link sensornet.sensor.source.SensorSource}.
 *
 * <p>Readings hold their values as text, so numbers keep their digits. The sink applies backpressure by blocking the source.
 */
package sensornet.sensor.source;
