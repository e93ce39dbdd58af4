/**
 * Which probe a sensor was at which time, and what held for it then. See "A sensor has a history" in docs/names.md. Start with
 * {@link sensornet.internal.timeline.SensorTimeline}.
 */
package sensornet.internal.timeline;
