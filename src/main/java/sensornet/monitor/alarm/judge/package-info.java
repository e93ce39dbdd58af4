/** Evaluates one rule on one series of readings. Start with {@link Judge}. */
package sensornet.monitor.alarm.judge;
