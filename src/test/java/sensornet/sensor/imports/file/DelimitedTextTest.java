package sensornet.sensor.imports.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class DelimitedTextTest {
    private static final List<String> CELLS = List.of("", "7", "a b", "4,5", ",", "a 5\" pipe");

    @Test
    void quotedAndUnquotedCellsRoundTrip() throws IOException {
        Random random = new Random(1);
        for (int i = 0; i < 300; i++) {
            List<String> cells = new ArrayList<>(random.ints(1 + random.nextInt(4), 0, CELLS.size()).mapToObj(CELLS::get).toList());
            cells.add("end");
            String line = cells.stream().map(cell -> cell.contains(",") || cell.contains("\"") || random.nextBoolean()
                    ? '"' + cell.replace("\"", "\"\"") + '"' : cell).collect(Collectors.joining(","));
            Iterator<String> lines = List.of(line).iterator();
            List<List<String>> read = new ArrayList<>();
            new DelimitedText(',').read(() -> lines.hasNext() ? lines.next() : null, record -> read.add(record.cells()));
            assertEquals(List.of(cells), read, line);
        }
    }

    private static List<List<String>> cells(String text) throws IOException {
        Iterator<String> lines = text.lines().iterator();
        List<List<String>> read = new ArrayList<>();
        new DelimitedText(',').read(() -> lines.hasNext() ? lines.next() : null, record -> read.add(record.cells()));
        return read;
    }

    @Test
    void spreadsheetTextEscapesAreStrippedFromCells() throws IOException {
        assertEquals(List.of(List.of("007", "007", "007", "'", "=7")), cells("'007,'007',\"=\"\"007\"\"\",',=7"));
    }

    @Test
    void twoStrayQuotesDoNotJoinTheirLines() throws IOException {
        assertEquals(List.of(List.of("1", "a"), List.of("2", "b"), List.of("3", "c")), cells("1,\"a\n2,b\n3,\"c"));
        assertEquals(List.of(List.of("1", "a b c", "2")), cells("1,\"a\nb\nc\",2"));
    }
}
