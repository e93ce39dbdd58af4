package sensornet.sensor.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Standard input refuses what it could read only by a guess, and keeps the rest. */
class NoGuessesTest {
    private static final String AT = "2025-02-11T08:00:00Z";
    private static final String USUAL = "sensor_id,timestamp,temperature_c,humidity_pct,pressure_hpa\n";

    @Test
    void rowsBelowAnUnrecognizedHeaderAreNotReadByPosition() {
        assertRefused("#,Date-Time (CET),Ch: 1 - Temperature   (°F),Ch: 2 - RH   (%),Dew Point   (°F)\n1," + AT + ",59.0,62.5,46.2");
        assertEquals(List.of("own|" + AT + "|17.344|58.125|"), Fed.stdin("\"Plot Title: shelf\"\n\"#\",\"When, roughly\","
                + "\"Temp, °C (S/N: 3)\",\"RH, % (S/N: 3)\",\"Host\",\"End\"\n1," + AT + ",17.344,58.125,,").readings(), "by its titles");
        assertRefused("Nr.,Zeit der Messung,Fühler A,Fühler B,Fühler C\n1," + AT + ",1,2,3");
    }

    @Test
    void rowsBelowAnUnrecognizedHeaderAreNotReadWithThePreviousHeader() {
        Fed fed = Fed.stdin("time,temp\n" + AT + ",20\nWhen it was,Ch: 1 (°F)\n" + AT + ",68\ntime,temp\n" + AT + ",21");
        assertEquals(List.of("own|" + AT + "|20||", "own|" + AT + "|21||"), fed.readings());
    }

    @Test
    void ambiguousTableIsRefusedWithAdviceToUseImport() {
        assertRefused("UNIT: °F\ntime,temperature\n" + AT + ",50.0");
        assertRefused("Name;Long;Lat;Module\nAllotment;9.7312;52.3811;Gauge");
        assertRefused("time,temp\n03/04/2025 23:30,9.5");
    }

    @Test
    void unitRowBelowTheHeaderSetsTheUnitOfEachColumn() {
        assertEquals(List.of("own|" + AT + "|-5.00|||batt_volts=12.7"),
                Fed.stdin("TIMESTAMP,Batt,Temp\nTS,Volts,DegF\n" + AT + ",12.7,23.0").readings());
    }

    @Test
    void commentsAndBadRowsDoNotStopLaterRowsFromBeingRead() {
        assertEquals(2, Fed.stdin("# mine, of May\nstarting, please wait\na,,1,2,3\nno,reading,here,at,all\nb,,1,2,3").readings().size());
    }

    @Test
    void rowWithoutAUsableTimeIsRefusedIfItsTableHasTimes() {
        assertEquals(1, Fed.stdin("Timestamp,Temperature\n" + AT + ",12.5\n,13.7\nAverage temperature: 13.7").readings().size());
        assertEquals(1, Fed.stdin(USUAL + "a," + AT + ",1,,\na,,2,,").readings().size());
        assertEquals(1, Fed.stdin("when,temp\n" + AT + ",12.5\n,13.7").readings().size());
        assertRefused("Timestamp,Temperature\n,13.7");
        assertRefused("Year,Month,Day,Hour,Minute,Temperature\n2024,11,23,14,0,6.25");
        assertRefused("Time (s),Pressure (hPa)\n0.5,1013");
        assertRefused("at,temp\n14:30,6.25");
    }

    @Test
    void rowsWithoutAnyTimeGetTheCurrentTime() {
        assertEquals(List.of("own|now|6.25|||millis=1500"), Fed.stdin("millis,temp\n1500,6.25").readings());
        assertEquals(List.of("a|now|1||"), Fed.stdin(USUAL + "a,,1,,").readings());
        assertEquals("b|now|2||", Fed.stdin("a," + AT + ",1,,\nb,,2,,").readings().get(1));
        assertEquals(List.of("own|now|||1013"), Fed.stdin("Time (s),Pressure (hPa)\n0.5,1013", "drop=time_s").readings());
    }

    @Test
    void loggerMetadataIsRefusedButARepeatedNameValueLineIsRead() {
        assertRefused("Serial number: 7730419\nInterval: 60");
        assertEquals(List.of("own|now||||co2=613"), Fed.stdin("co2: 612\nco2: 613").readings());
    }

    @Test
    void missingValueCodesAreDroppedFromTemperaturePressureAndWind() {
        for (String code : List.of("-9999", "-9999.0", "-999", "-999.9", "-888.88", "-127.00", "-32768")) {
            Fed fed = Fed.stdin("temp,hum,pressure,wind\n" + code + ",91," + code + "," + code);
            assertEquals(List.of("own|now||91|"), fed.readings(), code);
            assertTrue(fed.says("code for \"no value\""), code);
            assertEquals(List.of("a|now||91|"), Fed.stdin("a,," + code + ",91,").readings(), code);
            assertEquals(List.of("own|now||91|"), Fed.stdin("{\"temp\":" + code + ",\"hum\":91}").readings(), code);
        }
    }

    @Test
    void valuesThatOnlyResembleMissingValueCodesAreKept() {
        assertEquals(List.of("own|now|-127.5|||power_w=-999|rssi=-127"), Fed.stdin("temp,power_w,rssi\n-127.5,-999,-127").readings());
        assertEquals(List.of("a|" + AT + "|-127||"), Fed.stdin("sequence,timestamp,sensor_id,temperature_c,humidity_pct,pressure_hpa\n1,"
                + AT + ",a,-127,,").readings());
    }

    private static void assertRefused(String text) {
        Fed fed = Fed.stdin(text, "time-zone=UTC");
        assertEquals(List.of(), fed.readings(), text);
        assertTrue(fed.says("peer import"), fed.said().toString());
        assertEquals(List.of(), Fed.stdin(text).readings(), text);
    }
}
