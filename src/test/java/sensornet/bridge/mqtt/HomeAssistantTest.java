package sensornet.bridge.mqtt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import sensornet.base.json.JsonReader;
import sensornet.feed.TestRecord;

class HomeAssistantTest {
    private final HomeAssistant discovery = new HomeAssistant(new Topics("home/log"));

    @Test
    void aQuantityMayHaveTheNameOfAMethodOfPython() {
        SensorState state = new SensorState("attic");
        state.offer(TestRecord.reading("1", "2026-01-01T00:00:00Z", "attic", "", "", "", "items=3"), 0, true);
        Map<?, ?> config = (Map<?, ?>) JsonReader.read(discovery.messages(state, id -> state, 0).get(0).payload());
        assertEquals("{{ value_json['items'] if value_json['items'] is number else '' }}", config.get("value_template"));
    }

    @Test
    void theLetterOfAPhaseIsNoUnit() {
        for (String name : List.of("voltage_phase_c", "energy_a", "power_c", "current_c", "voltage_a", "power_factor_a", "phase_a",
                "current_phase_a", "temperature_a", "voltage_w", "current_v", "active_power_c", "channel_f")) {
            assertNull(EntityKind.of(name).unit(), name);
            assertNull(EntityKind.of(name).deviceClass(), name);
        }
        assertEquals("Voltage phase c: null null", kind("voltage_phase_c"));
        assertEquals("Voltage phase c: voltage V", kind("voltage_phase_c_v"));
        assertEquals("Current: current A", kind("current_a"));
        assertEquals("Current temperature: temperature \u00b0C", kind("current_temperature_c"));
        assertEquals("Current power: power W", kind("current_power_w"));
        assertEquals("Dew point: temperature \u00b0C", kind("dew_point_c"));
    }

    @Test
    void onlyWhatCountsUpIsATotal() {
        for (String name : List.of("rain_mm", "rain_in", "rain_total_mm", "energy_kwh")) {
            assertEquals("total_increasing", EntityKind.of(name).stateClass(), name);
        }
        for (String name : List.of("rain_rate_mm_h", "rain_1h_mm", "battery_remaining_wh", "depth_mm")) {
            assertEquals("measurement", EntityKind.of(name).stateClass(), name);
        }
    }

    @Test
    void theNameOfAQuantitySaysWhatItIs() {
        assertEquals("Soil moisture: moisture %", kind("soil_moisture_pct"));
        assertEquals("CO2: carbon_dioxide ppm", kind("co2_ppm"));
        assertEquals("PM2 5: pm25 \u00b5g/m\u00b3", kind("pm2_5_ug_m3"));
        assertEquals("Wind speed: wind_speed m/s", kind("wind_speed_m_s"));
        assertEquals("Rain: precipitation mm", kind("rain_mm"));
        assertEquals("Battery: voltage V", kind("battery_v"));
        assertEquals("Illuminance: illuminance lx", kind("illuminance_lux"));
        assertEquals("Color temperature: null K", kind("color_temperature_k"));
        assertEquals("Linkquality: null null", kind("linkquality"));
        assertEquals("C: null null", kind("c"));
    }

    private static String kind(String quantity) {
        EntityKind kind = EntityKind.of(quantity);
        return kind.label(quantity) + ": " + kind.deviceClass() + " " + kind.unit();
    }
}
