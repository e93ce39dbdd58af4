/** Parses and describes alarm rules, and defines the alarms that they raise. Start with {@link Rule}. */
package sensornet.monitor.alarm.rule;
