package sensornet.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RevisionTest {
    @Test
    void undoneTimeRangeIncludesBothOfItsEnds() {
        Revision revision = Revision.parse("#revised freezer 10 20").orElseThrow();
        assertEquals(List.of(9, 21), Stream.of(9, 10, 20, 21).filter(time -> revision.allows("temperature_c", "4", time)).toList());
    }
}
