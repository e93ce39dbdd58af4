package sensornet.replication.csvfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.replication.store.StoreFixture;

class CsvHeaderTest {
    private static final String SIX = StoreFixture.HEADER.strip();

    private static List<String> further(String line) {
        CsvHeader header = CsvHeader.parse(line + "\n", 3);
        return header == null ? null : header.further();
    }

    @Test
    void aHeaderNamesTheSixColumnsAndEachFurtherOneOnce() {
        assertEquals(List.of(), further(SIX));
        assertEquals(List.of("lux", "co2_ppm"), further(SIX + ",lux,co2_ppm"));
        assertEquals(3, further(SIX + ",a,b,c").size());
        for (String strange : List.of(SIX + ",lux,lux", SIX + ",a,b,c,d", SIX + ",Lux", SIX + ",", SIX + "x", "sequence", "")) {
            assertNull(further(strange), strange);
        }
    }
}
