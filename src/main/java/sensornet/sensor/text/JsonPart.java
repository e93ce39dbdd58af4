package sensornet.sensor.text;

import java.util.List;
import java.util.regex.Pattern;

/**
 * What a message says of one device at one time.
 *
 * @param origin null for the sender itself
 * @param vessel the context of Signal K; null for other messages
 * @param source the instrument that Signal K names, or empty; null for other messages
 */
record JsonPart(Origin origin, List<Field> fields, String vessel, String source) {
    JsonPart(Origin origin, List<Field> fields) {
        this(origin, fields, null, null);
    }

    /**
     * @param isOwnName false if it means something only beside the sender's id, as the number of a channel does
     * @param mayBeSender whether a device names itself in the same way as a gateway names it, as in SenML
     */
    record Origin(String name, boolean isOwnName, boolean isAddress, boolean mayBeSender) {
        /** Of Bluetooth, LoRaWAN, Zigbee and 1-wire. */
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
