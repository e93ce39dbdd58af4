package sensornet.bridge.mqtt;

import sensornet.bridge.Standby;

/**
 * How long a bridge waits, in milliseconds. All bridges of a group must agree on it; only tests use other values.
 *
 * @param signMs between two signs of life of the active bridge
 * @param retainedMs for a retained message, which the broker sends at once if there is one
 * @param answerMs for a message that the bridge has sent to itself
 */
record MqttTiming(long signMs, long retainedMs, long answerMs) {
    static final MqttTiming USUAL = new MqttTiming(Standby.SIGN_MS, 2_000, 10_000);
}
