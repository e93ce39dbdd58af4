/**
 * Reconstructs which probes, names and rules each sensor had at any past time. See "Effect of changes on history" in
 * docs/guide/sensor-settings.md. Start with {@link SensorTimeline}.
 */
package sensornet.monitor.timeline;
