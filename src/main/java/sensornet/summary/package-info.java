/** Daily, weekly and monthly summaries: when one is due, and what it says. {@code notify} delivers them. No API. */
package sensornet.summary;
