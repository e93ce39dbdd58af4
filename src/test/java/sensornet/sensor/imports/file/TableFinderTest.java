package sensornet.sensor.imports.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which tables are found in a text, and what stands above each. */
class TableFinderTest {
    private static final String ROW = "2025-01-13T09:00Z,4.5,70\n";

    /** The table of each row. */
    private static List<TableHead> tables(char separator, String text) throws IOException {
        List<TableHead> tables = new ArrayList<>();
        Iterator<String> lines = text.lines().iterator();
        new TableFinder(true, TableFinder.ANY_LINE, (table, row) -> tables.add(table))
                .walk(sink -> new DelimitedText(separator).read(() -> lines.hasNext() ? lines.next() : null, sink));
        return tables;
    }

    /** The titles of each row, with bars between them. */
    private static List<String> titles(String text) throws IOException {
        return tables(',', text).stream().map(table -> String.join("|", table.titles())).toList();
    }

    @Test
    void unitAboveTheFirstTableAppliesUntilALaterTableStatesItsOwn() throws IOException {
        String text = "Unit: \u00b0F\nTime,Temp,RH\n" + ROW + "Time,Temp,Humidity\n" + ROW + "Unit: \u00b0C\nTime,Temp,RH\n" + ROW;
        assertEquals(List.of(List.of("Unit: \u00b0F"), List.of("Unit: \u00b0F"), List.of("Unit: \u00b0C")),
                tables(',', text).stream().map(TableHead::remarks).toList());
    }

    @Test
    void laterLineIsANewHeaderOnlyIfItHasRecognisableColumnTitles() throws IOException {
        String first = "Time,A,B\n" + ROW;
        assertEquals(List.of("Time|A|B", "Zeit|C|D"), titles(first + "Zeit,C,D\n" + ROW));
        assertEquals(List.of("Time|A|B", "Local time|C (hPa)|D"), titles(first + "Local time,C (hPa),D\n" + ROW));
        assertEquals(List.of("Time|A|B", "Local time|Humidity|D"), titles(first + "Local time,Humidity,D\n" + ROW));
        assertEquals(List.of("Time|A|B", "Time|A|B"), titles(first + "time lost,please,wait\n" + ROW));
    }

    @Test
    void lineWithoutATimeTitleIsANewHeaderOnlyIfItsFirstTitleRepeatsOrColumnCountDiffers() throws IOException {
        String first = "Quand,A,B\n" + ROW;
        assertEquals(List.of("Quand|A|B", "Quand|C|D"), titles(first + "Quand,C,D\n" + ROW));
        assertEquals(List.of("Quand|A|B", "Lieu|Quand|C|D"), titles(first + "Lieu,Quand,C,D\ncave," + ROW));
        assertEquals(List.of("Quand|A|B", "Quand|A|B"), titles(first + "card,was,full\n" + ROW));
    }

    @Test
    void commentLineIsNotMistakenForTheFirstDataRow() throws IOException {
        assertEquals(List.of("Time|A|B"), titles("# started," + ROW + "Time,A,B\n" + ROW));
    }

    @Test
    void tableAfterTenThousandLinesOfRemarksIsNotFound() throws IOException {
        assertEquals(List.of(), titles("remark\n".repeat(10_000) + "Time,A,B\n" + ROW));
    }

    @Test
    void lineAboveTheHeaderAddsUnitsOrPrefixesToTheColumnTitles() throws IOException {
        String table = "Time,Temp,Hum\n" + ROW;
        assertEquals(List.of("Time|Temp (\u00b0F)|Hum (%)"), titles(",\u00b0F,%\n" + table));
        assertEquals(List.of("Time|Temp (\u00b0F)|Hum (%)"), titles("Units:,\u00b0F,%\n" + table));
        assertEquals(List.of("Time|Inside Temp|Outside Hum"), titles(",Inside,Outside\n" + table));
    }

    @Test
    void remarkAboveTheHeaderLeavesTheColumnTitlesUnchanged() throws IOException {
        for (String remark : List.of(",Cellar", ",Place:,Cellar", ",Start,2025-01-13", ",a,b,c,d", "Units:,metric")) {
            assertEquals(List.of("Time|Temp|Hum"), titles(remark + "\nTime,Temp,Hum\n" + ROW), remark);
        }
    }

    @Test
    void untitledDateAndTimeColumnsGetDefaultTitles() throws IOException {
        String text = """
                                      Temp in   Hum
                2025-01-13  09:00     4.5       70
                """;
        assertEquals(List.of("date", "time of day", "Temp in", "Hum"), tables(DelimitedText.BLANKS, text).get(0).titles());
    }

    @Test
    void headerWordBetweenTwoColumnsIsJoinedToNeitherTitle() throws IOException {
        String text = """
                Time                Temp of Hum
                2025-01-13T09:00Z   4.5     70
                """;
        assertEquals(List.of("Time", "Temp", "of", "Hum"), tables(DelimitedText.BLANKS, text).get(0).titles());
    }
}
