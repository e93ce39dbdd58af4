/**
 * What the parts of {@code notify} and a peer hand each other beside alarms: memos, taps on buttons, requests to services. Start with
 * {@link sensornet.internal.message.Errand}.
 */
package sensornet.internal.message;
