package sensornet.csvfile;

/** The name of a sensor's CSV file in a data directory: its id and {@link #SUFFIX}. */
public final class CsvName {
    public static final String SUFFIX = ".csv";

    private CsvName() {
    }

    public static String of(String sensor) {
        return sensor + SUFFIX;
    }

    /** Whether a file of that name counts as a sensor's. */
    public static boolean matches(String file) {
        return file.endsWith(SUFFIX);
    }

    /** @param file a name that {@link #matches}, or that of a copy with a further ending */
    public static String sensor(String file) {
        return file.substring(0, file.lastIndexOf(SUFFIX));
    }
}
