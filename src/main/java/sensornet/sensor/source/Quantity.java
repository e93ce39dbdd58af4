package sensornet.sensor.source;

import sensornet.domain.quantity.Dimension;

/** The three quantities that have a column in every CSV file. Each has a fixed unit. */
public enum Quantity {
    TEMPERATURE("temperature", "°C", "temperature_c"),
    HUMIDITY("humidity", "%", "humidity_pct"),
    PRESSURE("pressure", "hPa", "pressure_hpa");

    public final String word;
    public final String unit;
    /** Its column in every CSV file. */
    public final String column;

    Quantity(String word, String unit, String column) {
        this.word = word;
        this.unit = unit;
        this.column = column;
    }

    /** Null if none of the three has that dimension. */
    public static Quantity measuring(Dimension dimension) {
        return dimension == Dimension.TEMPERATURE ? TEMPERATURE : dimension == Dimension.PERCENTAGE ? HUMIDITY
                : dimension == Dimension.PRESSURE ? PRESSURE : null;
    }

    /** The value of this quantity in that reading; empty if there is none. */
    public String of(Reading reading) {
        return switch (this) {
            case TEMPERATURE -> reading.temperature();
            case HUMIDITY -> reading.humidity();
            case PRESSURE -> reading.pressure();
        };
    }
}
