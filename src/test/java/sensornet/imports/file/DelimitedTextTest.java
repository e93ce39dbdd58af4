package sensornet.imports.file;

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
    void cellsComeBackWhicheverOfThemAreQuoted() throws IOException {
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
}
