package sensornet.sensor.imports.plan;

import java.util.function.Supplier;
import sensornet.sensor.imports.file.TextRecord;

/** Determines the time of each row of a table. Each row must be passed to {@link #of} once, in file order. */
interface RowTime {
    long NONE = Long.MIN_VALUE;

    /**
     * Returns the row's time in nanoseconds since 1970, or {@link #NONE} if it has no valid time.
     *
     * @param series a key that is equal for all rows from the same logger's clock
     * @param content supplies the row's values as text, which are used to recognise a duplicate row
     * @throws OpenQuestions if the row contradicts the plan, for example with a time that does not exist in the chosen zone
     */
    long of(TextRecord row, String series, Supplier<String> content) throws OpenQuestions;

    /** Returns an approximate time for comparing rows, or {@link #NONE} if it is unknown. Rows may be passed in any order. */
    long roughTime(TextRecord row);

    boolean isDescending();

    /** Whether the rows have only a date. */
    boolean isDateOnly();

    /** Whether a time in the future should be reported as a wrong {@code --time-zone}. */
    boolean usesGivenZone();

    /** Describes how the times are read, for display in the import plan. */
    String describe();
}
