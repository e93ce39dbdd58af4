/** What the alarm engine gives to notifications and displays: messages and current states. Start with {@link Notice}. */
package sensornet.monitor.alarm.notice;
