/**
 * Types that {@code notify} and the rest of a peer exchange, other than alarms: memos such as summaries, button taps, and requests to
 * notification services. Start with {@link sensornet.internal.message.Errand}.
 */
package sensornet.internal.message;
