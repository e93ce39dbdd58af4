/**
 * What the parts of {@code notify} and a peer hand each other beside alarms: quiet messages such as summaries, taps on buttons, and
 * requests to services. Start with {@link sensornet.internal.message.Errand}.
 */
package sensornet.internal.message;
