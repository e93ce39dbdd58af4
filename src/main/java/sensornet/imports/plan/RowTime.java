package sensornet.imports.plan;

import java.util.function.Supplier;
import sensornet.imports.file.TextRecord;

/** Gives the rows of a table their times. They have to come in the order of the file, each once. */
interface RowTime {
    long NONE = Long.MIN_VALUE;

    /**
     * Nanoseconds since 1970, or {@link #NONE}.
     *
     * @param series rows with the same text come from one clock
     * @param content gives the values of the row as text, where they are needed to recognise it
     * @throws OpenQuestions the row shows that the plan cannot be right
     */
    long of(TextRecord row, String series, Supplier<String> content) throws OpenQuestions;

    /** A number that orders any rows roughly by time; {@link #NONE} if that cannot be said. */
    long rough(TextRecord row);

    boolean isDescending();

    /** Whether the rows have only a date. */
    boolean lacksClock();

    /** Whether the zone is the user's word and not the file's. */
    boolean usesGivenZone();

    /** For the plan. */
    String describe();
}
