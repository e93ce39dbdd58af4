/**
 * Reads the replicated log, and turns it into alarms, notifications, charts and reports. Every member runs all of it, so that any member
 * can take over. Start with {@link sensornet.monitor.alarm.AlarmWatcher}.
 */
package sensornet.monitor;
