package sensornet.bridge.mqtt;

/**
 * What the user has asked of the bridge.
 *
 * @param discovery whether to publish for Home Assistant
 * @param once whether to end at the end of the record, and at the first failure
 * @param rate messages a second; 0 for no limit
 * @param fromEnd whether a first start leaves out the readings that are already recorded
 */
record MqttSettings(Topics topics, boolean discovery, boolean once, int rate, boolean fromEnd) {
}
