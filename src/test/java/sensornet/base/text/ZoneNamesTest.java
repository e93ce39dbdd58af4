package sensornet.base.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;

class ZoneNamesTest {
    @Test
    void utcOffsetMayBeWrittenWithMinutesOrAsADecimalHalfHour() {
        assertEquals(List.of(ZoneId.of("-03:30")), ZoneNames.find("Time (UTC-03:30)"));
        assertEquals(List.of(ZoneId.of("+05:30")), ZoneNames.find("Time (UTC+5.5)"));
    }

    @Test
    void unicodeMinusSignGivesANegativeUtcOffset() {
        assertEquals(List.of(ZoneId.of("-05:00")), ZoneNames.find("UTC\u22125"));
    }

    @Test
    void lowercaseZoneAbbreviationIsRecognizedOnlyAsAnUnderscoreSuffix() {
        assertEquals(List.of(ZoneId.of("+01:00")), ZoneNames.find("time_cet"));
        assertEquals(List.of(), ZoneNames.find("wall west"));
        assertEquals(List.of(), ZoneNames.find("wall_west_1"));
    }
}
