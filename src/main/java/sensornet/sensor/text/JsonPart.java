package sensornet.sensor.text;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The fields of a JSON message that belong to one device at one time.
 *
 * @param origin the device, or null for the sender itself
 * @param vessel the Signal K context, or null for other formats
 * @param source the Signal K instrument (empty if unnamed), or null for other formats
 */
record JsonPart(Origin origin, List<Field> fields, String vessel, String source) {
    JsonPart(Origin origin, List<Field> fields) {
        this(origin, fields, null, null);
    }

    /**
     * The device that a part of a JSON message comes from, such as one of the thermometers that a gateway reports.
     *
     * @param isOwnName whether the name can be a sensor id by itself, as "fridge" can; a channel number needs the sender's id as a prefix
     * @param mayBeSender whether the device may have sent the message itself; in SenML, a device's own message looks like a gateway's
     */
    record Origin(String name, boolean isOwnName, boolean isAddress, boolean mayBeSender) {
        /** Matches Bluetooth, LoRaWAN, Zigbee and 1-Wire addresses. */
        private static final Pattern ADDRESS = Pattern.compile("\\p{XDigit}{2}(?:[:-]\\p{XDigit}{2}){5,7}"
                + "|(?!\\d{13}$)(?:0x|\\p{XDigit}{2}[-.])?\\p{XDigit}{12,16}");

        Origin(String name, boolean isOwnName, boolean isAddress) {
            this(name, isOwnName, isAddress, false);
        }

        static Origin of(String name) {
            boolean isAddress = ADDRESS.matcher(name).matches();
            return new Origin(isAddress ? name.replace(":", "") : name, name.length() > 1 && Character.isLetter(name.charAt(0)), isAddress);
        }
    }
}
