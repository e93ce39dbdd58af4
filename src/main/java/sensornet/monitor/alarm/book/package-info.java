/** Keeps the state of alarms in the logbook, so that any host can take over. Start with {@link AlarmBook}. */
package sensornet.monitor.alarm.book;
