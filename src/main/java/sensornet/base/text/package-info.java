/**
 * Parses and formats what users type: patterns, names, durations, times and zones. The package uses no I/O, threads or clocks. Start with
 * {@link sensornet.base.text.DurationText}.
 */
package sensornet.base.text;
