package sensornet.domain.choice;

import java.util.Locale;
import java.util.Map;

/**
 * Helpers for the ids of Bluetooth thermometers. An id is built from the address alone, because hosts may name the same model differently.
 * The model is stored in the logbook.
 */
public final class BluetoothIds {
    static final String MODEL = "model";

    private BluetoothIds() {
    }

    /** Whether this is a Bluetooth thermometer's id. A name defaults to the id, so pass a name to test for an unnamed thermometer. */
    public static boolean isThermometer(String id) {
        return id.startsWith("ble-") && id.matches("ble-[0-9a-f]{12}");
    }

    /** Formats a count of unnamed thermometers. It replaces a list of their ids, since they may be forgotten or a neighbour's. */
    public static String countUnnamed(long count) {
        return count + (count == 1 ? " Bluetooth thermometer" : " Bluetooth thermometers") + " with no name or alarm rule";
    }

    /** Whether the id is of a thermometer in a source's list of Bluetooth addresses. An empty list matches every thermometer. */
    public static boolean isAmong(String id, String addresses) {
        String digits = addresses.replace(":", "").toLowerCase(Locale.ROOT);
        return isThermometer(id) && (addresses.isEmpty() || digits.contains(id.substring("ble-".length())));
    }

    /** Stores the thermometer's model unless it is already known, so the first host that detects the thermometer decides. */
    public static void noteModel(FirstChoices choices, String id, String model) {
        if (choices.get(id, MODEL).isEmpty()) {
            choices.put(id, MODEL, Map.of(MODEL, model), "a Bluetooth thermometer, " + model);
        }
    }
}
