/**
 * Types that {@code notify} and the rest of a peer exchange, other than alarms: memos such as summaries, button taps, and requests to
 * notification services. Start with {@link Errand}.
 */
package sensornet.monitor.notify.message;
