package sensornet.replication.store.csv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.replication.store.disk.Bytes;

class CellsTest {
    private final Cells cells = new Cells(List.of("lux", "co2_ppm"));

    private boolean split(String row) {
        byte[] bytes = ("," + row + ",").getBytes(StandardCharsets.US_ASCII);
        return cells.split(bytes, 1, bytes.length - 1);
    }

    @Test
    void aRowHasAsManyCellsAsTheHeader() {
        assertTrue(split("1,t,s,1,2,3,4,"));
        assertFalse(cells.isEmpty(0));
        assertTrue(cells.isEmpty(1));
        for (String row : List.of("", "1,t,s", "1,t,s,1,2,3,4", "1,t,s,1,2,3,4,5,6")) {
            assertFalse(split(row), row);
        }
    }

    @Test
    void theFurtherCellsOfARowAreWrittenInAnotherOrder() {
        split("1,t,s,1,2,3,4,5");
        Bytes out = new Bytes(8);
        cells.put(out, new int[] {1, -1, 0}, 3);
        assertEquals("1,t,s,1,2,3,5,,4\n", new String(out.buf, 0, out.size, StandardCharsets.US_ASCII));
    }
}
