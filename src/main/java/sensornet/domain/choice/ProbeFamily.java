package sensornet.domain.choice;

/** Tells 1-Wire thermometers apart by the family code that begins their serial number. The kernel gives them all the same name. */
public final class ProbeFamily {
    /** The lowest temperature of a DS18B20, and of every other family except thermocouple adapters, in °C. */
    public static final int COLDEST = -55;
    public static final String RANGE_TEXT = "a DS18B20 cannot measure below " + COLDEST + " °C (-67 °F)";

    private ProbeFamily() {
    }

    /** Returns whether the serial number is that of a MAX31850 thermocouple adapter. */
    public static boolean isThermocouple(String serial) {
        return serial.startsWith("3b-");
    }
}
