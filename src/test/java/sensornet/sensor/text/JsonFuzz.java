package sensornet.sensor.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import sensornet.base.json.JsonReader;
import sensornet.domain.health.Measuring;
import sensornet.sensor.guard.Gate;
import sensornet.sensor.guard.Ranges;
import sensornet.sensor.guard.Spells;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.SensorOptions;

/** Fuzz target: what a sensor's program prints, and what another peer's page answers. As {@link StdinFuzz}. */
public final class JsonFuzz {
    private JsonFuzz() {
    }

    public static void fuzzerTestOneInput(byte[] stream) {
        Spells spells = new Spells("radio", line -> { }, line -> { });
        ProgramLines lines = new ProgramLines("radio", SensorOptions.NONE, Measuring.CLOCK,
                new Gate("radio", "radio", () -> Ranges.PROGRAM, SensorOptions.NONE, spells), line -> { }, line -> { }, FormerIds.NONE);
        try {
            new LinePump("fuzz", new ByteArrayInputStream(stream), lines).run(StdinFuzz::taken);
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
        try {
            JsonReader.read(new String(stream, UTF_8));
        } catch (IllegalArgumentException refused) {
            // says where
        }
    }

    public static List<byte[]> seeds() {
        return List.of(
                "{\"time\" : \"2021-12-20 20:00:59\", \"model\" : \"Acurite-Tower\", \"id\" : 11041, \"channel\" : \"B\","
                        + " \"temperature_C\" : -3.200, \"humidity\" : 81, \"pressure_hPa\" : 1e3, \"mic\" : \"CHECKSUM\"}\n",
                "{\"model\":\"CON\",\"temperature_F\":70.5}\n{\"temperature_C\":1e400,\"humidity\":null}\nradio,,1,2,3\n",
                "{\"time\":\"2026-03-01T06:00:00+0100\",\"temperature_C\":\"1\"}\n{\"time\":\"@0.5s\",\"temperature_C\":1}",
                "{\"tst\":\"2026-03-01T06:00:00Z+0000\",\"topic\":\"a/b\",\"payload\":{\"BME280\":{\"Temperature\":70},\"TempUnit\":\"F\",\"CO2\":\"612\"}}\n"
                        + "{\"topic\":\"a/co2/state\",\"payload\":\"{\\\"x\\\":nan}\"}",
                "{\"fields\":{\"co2\":1},\"name\":\"g\",\"tags\":{\"host\":\"p\"}}\nw,a=b\\ c t=1i,u=\"x\" 1772344800000000000",
                "[{\"bn\":\"a:\",\"bt\":1772344800,\"n\":\"temp\",\"u\":\"Cel\",\"v\":1},{\"n\":\"door\",\"t\":5,\"vs\":\"open\"}]",
                "{\"tags\":{\"C2:00:00:00:00:01\":{\"Probe (K)\":280}},\"updates\":[{\"values\":[{\"path\":\"environment.x.humidity\",\"value\":0.5}]}]}",
                "{\"context\":\"vessels.a:1\",\"updates\":[{\"$source\":\"n.1\",\"meta\":[{\"path\":\"a\"}],\"values\":[{\"path\":\"tanks.a.b\",\"value\":1}]}]}",
                "{\"time\":{\"value\":1772344800},\"data\":{\"mac\":\"0a\",\"box_temp\":285}}\nBox temp: 1 C\nBed temp: 2 F",
                "{\"a\":[1,2.5,true,null,{\"b\":\"\\u00e9\\n\"}],\"c\":-0.0e-1}", "[[[[]]]]").stream()
                .map(s -> s.getBytes(UTF_8)).toList();
    }
}
