/**
 * Which probe a sensor was at which time, and what held for it then. See "Effect of changes on history" in docs/guide/sensor-settings.md.
 * Start with {@link sensornet.internal.timeline.SensorTimeline}.
 */
package sensornet.internal.timeline;
