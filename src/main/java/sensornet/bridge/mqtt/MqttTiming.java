package sensornet.bridge.mqtt;

/**
 * A bridge's intervals and timeouts. All bridges of a group must use the same values; only tests change them.
 *
 * @param signMs the interval between the active bridge's heartbeats
 * @param retainedMs the timeout for a retained message, which the broker sends immediately if it has one
 * @param answerMs the timeout for a message that the bridge has sent to itself
 */
record MqttTiming(long signMs, long retainedMs, long answerMs) {
    static final MqttTiming USUAL = new MqttTiming(Standby.SIGN_MS, 2_000, 10_000);
}
