package sensornet.internal.choice;

import java.util.Locale;
import java.util.Map;

/** The id of a Bluetooth thermometer has only its address, since hosts may differ in what they call its model. The logbook has that. */
public final class BluetoothIds {
    static final String MODEL = "model";

    private BluetoothIds() {
    }

    /** A sensor without a name is called by its id. So asked about a sensor's name, this says whether it is an unnamed thermometer. */
    public static boolean isThermometer(String id) {
        return id.startsWith("ble-") && id.matches("ble-[0-9a-f]{12}");
    }

    /** Such thermometers may be the neighbour's, or ones that the owner forgot. So findings and reports count them, and name none. */
    public static String countUnnamed(long count) {
        return count + (count == 1 ? " Bluetooth thermometer" : " Bluetooth thermometers") + " with no name or alarm rule";
    }

    /** @param addresses the list of a source; an empty one stands for all */
    public static boolean isAmong(String id, String addresses) {
        String digits = addresses.replace(":", "").toLowerCase(Locale.ROOT);
        return isThermometer(id) && (addresses.isEmpty() || digits.contains(id.substring("ble-".length())));
    }

    /** The first host that hears it decides. */
    public static void noteModel(FirstChoices choices, String id, String model) {
        if (choices.get(id, MODEL).isEmpty()) {
            choices.put(id, MODEL, Map.of(MODEL, model), "a Bluetooth thermometer, " + model);
        }
    }
}
