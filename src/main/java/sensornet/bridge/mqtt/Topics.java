package sensornet.bridge.mqtt;

import sensornet.base.Checksum;

/**
 * The topics of one bridge.
 *
 * @param prefix of all of them; no other group has the same
 */
public record Topics(String prefix) {

    static boolean isPrefix(String text) {
        return text.matches("[^+#$/\\s\\p{C}][^+#\\s\\p{C}]{0,127}") && !text.endsWith("/");
    }

    /** Which bridge is active; its last will is here. */
    public String status() {
        return prefix + "/status";
    }

    /** How far the readings were sent. */
    public String progress() {
        return prefix + "/progress";
    }

    /** Every reading of a sensor. */
    String readings(String sensor) {
        return prefix + "/readings/" + sensor;
    }

    /** Up to where the retained states include the record. */
    String stateProgress() {
        return prefix + "/state-progress";
    }

    /** One quantity of a sensor, retained until it expires. */
    String current(String sensor, String quantity) {
        return prefix + "/current/" + sensor + "/" + quantity;
    }

    /** The newest values of a sensor, retained. */
    String state(String sensor) {
        return prefix + "/state/" + sensor;
    }

    /** The name under which only one client can be connected: a new one ends the connection of the last. Letters and digits. */
    String activeClient() {
        return "sensornet" + Checksum.of(prefix);
    }
}
