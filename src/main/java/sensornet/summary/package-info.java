/**
 * Daily, weekly and monthly summaries: when one is due, and what it says. {@code notify} delivers them. Start with
 * {@link sensornet.summary.Summaries}.
 */
package sensornet.summary;
