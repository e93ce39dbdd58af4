/**
 * Parses and formats what users type: patterns, names, durations, times and zones. All inputs share these classes, so they accept the same
 * syntax. The package uses no I/O, threads or clocks. Start with {@link sensornet.base.text.DurationText}.
 */
package sensornet.base.text;
