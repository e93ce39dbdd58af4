package sensornet.domain.quantity;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ColumnMeaningTest {
    @ParameterizedTest
    @CsvSource({"temperature_c,Temperature,°C,GAUGE", "voltage_phase_c,Voltage phase c,'',GAUGE", "voltage_a,Voltage a,'',GAUGE",
        "co2_ppm,CO₂,ppm,GAUGE", "pm2_5_ug_m3,PM2.5,µg/m³,GAUGE", "rain_mm,Rain,mm,COUNTER", "rain_rate_mm_h,Rain rate,mm/h,GAUGE",
        "rain_24h_mm,Rain 24h,mm,GAUGE", "generated_kwh,Generated,kWh,COUNTER", "stored_kwh,Stored,kWh,GAUGE", "door,Door,'',STATE",
        "door_open_times,Door open times,'',GAUGE", "temp_min,Temp min,'',GAUGE", "uptime_min,Uptime,min,GAUGE",
        "temp_in,Temp in,'',GAUGE", "battery_ok,Battery OK,'',STATE", "'','','',GAUGE"})
    void columnNameDeterminesHeadingUnitAndKind(String column, String heading, String symbol, ValueKind kind) {
        ColumnMeaning meaning = ColumnMeaning.of(column);
        assertEquals(List.of(heading, symbol, kind), List.of(meaning.heading(), meaning.unit().symbol(), meaning.kind()));
    }

    @ParameterizedTest
    @CsvSource({"temperature_c,7.78,46 °F", "delta_c,5,9 °F", "voltage_phase_c,230,230", "co2_ppm,1400,1400 ppm"})
    void onlyCelsiusColumnsAreConvertedToFahrenheitForDisplay(String column, double value, String shown) {
        assertEquals(shown, ColumnMeaning.of(column).amount(value, TemperatureScale.F));
    }

    @ParameterizedTest
    @CsvSource({"co2_ppm,1400,PPM,1400", "co2,1400,ppm,1400", "co2_ppm,1,ppb,", "probe_c,41,° F,5", "temp2,41,F,5", "probe_f,5,C,41",
        "pressure_hpa,99,kPa,990", "voltage_phase_c,41,F,", "pm10_ug_m3,5,ug/m3,5", "power_mw,1,MW,", "co2,1,for,"})
    void enteredValueIsConvertedToTheColumnsUnitOrRejectedIfIncompatible(String column, double value, String unit, Double recorded) {
        assertEquals(recorded == null ? OptionalDouble.empty() : OptionalDouble.of(recorded), ColumnMeaning.of(column).typed(value, unit));
    }

    @ParameterizedTest
    @CsvSource({"door,OPEN,1", "door,close,0", "door_closed,closed,1", "power,ON,1", "leakage_status,normal,0", "mode,normal,", "door,x,"})
    void stateWordsAreParsedToZeroOrOneDependingOnTheColumn(String column, String word, Integer value) {
        assertEquals(value == null ? OptionalInt.empty() : OptionalInt.of(value), StateWords.parse(word, column));
    }

    @Test
    void probeColumnsCountAsTemperaturesButDewPointAndLookalikesDoNot() {
        assertEquals(List.of("probe_c", "temp2", "freezer_temp_f"),
                Stream.of("probe_c", "temp2", "freezer_temp_f", "dew_point_c", "color_temperature_k", "voltage_phase_c", "attempts")
                        .filter(column -> ColumnMeaning.of(column).isTemperature()).toList());
    }

    @Test
    void noTwoUnitsShareASpelling() {
        for (UnitOfMeasure unit : UnitOfMeasure.values()) {
            unit.spellings().forEach(spelling -> assertEquals(unit, UnitOfMeasure.parse(spelling).orElseThrow(), spelling));
        }
    }
}
