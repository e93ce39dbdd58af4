package sensornet.bridge.mqtt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import sensornet.json.JsonReader;

class HomeAssistantTest {
    private final HomeAssistant discovery = new HomeAssistant(new Topics("home/log"));

    private List<Publication> after(String time, String... further) {
        String[] row = new String[6 + further.length];
        System.arraycopy(new String[] {"1", time, "attic", "20.0", "", ""}, 0, row, 0, 6);
        System.arraycopy(further, 0, row, 6, further.length);
        discovery.see(row);
        return discovery.due("attic");
    }

    private static Object expiry(Publication message) {
        return ((Map<?, ?>) JsonReader.read(message.payload())).get("expire_after");
    }

    @Test
    void aQuantityIsAnnouncedWhenItAppearsAndAgainOnlyForALongerInterval() {
        assertNull(expiry(after("2026-01-01T00:00:00Z").get(0)));
        assertEquals(List.of(), after("2026-01-01T00:01:00Z"));
        assertEquals(300L, expiry(after("2026-01-01T00:02:00Z").get(0)));
        assertEquals(List.of(), after("2026-01-01T00:03:00Z"));
        assertEquals(1, after("2026-01-01T00:04:00Z", "co2_ppm=612").size());
        assertEquals(List.of(), after("2026-01-02T00:04:00Z"), "a day without power");
        after("2026-01-02T01:04:00Z");
        List<Publication> slower = after("2026-01-02T02:04:00Z");
        assertEquals(2, slower.size());
        assertEquals(4 * 3_600L, expiry(slower.get(0)));
    }

    @Test
    void aQuantityMayHaveTheNameOfAMethodOfPython() {
        String template = (String) ((Map<?, ?>) JsonReader.read(after("2026-01-01T00:00:00Z", "items=3").get(0).payload())).get("value_template");
        assertEquals("{{ value_json['items'] if value_json['items'] is number else '' }}", template);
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
