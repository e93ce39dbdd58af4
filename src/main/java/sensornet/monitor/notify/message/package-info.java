/**
 * Types that {@code notify} and the rest of a peer exchange, other than alarms: button taps, and requests to notification services. Start
 * with {@link Errand}.
 */
package sensornet.monitor.notify.message;
