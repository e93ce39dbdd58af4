package sensornet.domain.quantity;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MissingValuesTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({"a probe that has just got power,85,temp,c,4,6,true", "the same in Fahrenheit,185,temp,f,39,43,true",
        "a water bath,85,temp,c,70,84,false", "a warm day in Fahrenheit,85,temp,f,39,43,false", "a kettle,999,power,'',1,5,false",
        "a full battery,99,battery,'',10,12,false", "fog,99.9,soil_pct,'',10,12,false", "no wind,99.9,wind,'',1,12,true",
        "a cut probe,-127,temp,c,-20,-18,true", "a probe in cold gas,-127,temp,c,-126,-120,false",
        "a negative amount,-99,rain,'',0,80,true", "only 999,999,count,'',Infinity,-Infinity,false",
        "only 9999,9999,count,'',Infinity,-Infinity,true", "only 999 degrees,999,temp,c,Infinity,-Infinity,true"})
    void errorCodeIsDetectedFromTheColumnsQuantityUnitAndOtherValues(String what, String digits, String column, String scale, double least,
            double most, boolean isCode) {
        assertEquals(isCode, MissingValues.isCode(digits, column, scale, new MissingValues.Others(least, most), 1), what);
    }

    @ParameterizedTest
    @CsvSource({"999.9,false", "99999,false", "3276.7,true", "999999,true", "-99.9,true"})
    void plausibleAirPressureIsNotMistakenForAnErrorCode(double value, boolean isCode) {
        assertEquals(isCode, MissingValues.isCodeAlone(value, "baro", Dimension.PRESSURE));
    }
}
