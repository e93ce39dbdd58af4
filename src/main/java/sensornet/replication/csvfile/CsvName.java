package sensornet.replication.csvfile;

/** The name of a sensor's CSV file in a data directory: its id and {@link #SUFFIX}. */
public final class CsvName {
    public static final String SUFFIX = ".csv";

    private CsvName() {
    }

    public static String of(String sensor) {
        return sensor + SUFFIX;
    }

    public static boolean matches(String file) {
        return file.endsWith(SUFFIX);
    }

    /** Returns the sensor id in a CSV file's name. The name may have another extension after {@link #SUFFIX}, as copies do. */
    public static String sensor(String file) {
        return file.substring(0, file.lastIndexOf(SUFFIX));
    }
}
