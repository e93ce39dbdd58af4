package sensornet.sensor.imports.cell;

/** The order of day, month and year in a date of three numbers. */
public enum DateOrder {
    DAY_FIRST("day first", "--day-first"),
    MONTH_FIRST("month first", "--month-first"),
    YEAR_FIRST("year first", "--year-first");

    private final String words;
    private final String option;

    DateOrder(String words, String option) {
        this.words = words;
        this.option = option;
    }

    public String option() {
        return option;
    }

    @Override
    public String toString() {
        return words;
    }
}
