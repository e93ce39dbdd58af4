package sensornet.sensor.listen;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static sensornet.sensor.listen.ListenerRig.assertStatus;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.sensor.submit.MemoryRecord;

/** Requests that are not UTF-8. */
class RequestCharsetTest {
    private static final String KITCHEN = "{\"name\":\"Küche\",\"temp\":1}";
    /** The row that release 0.15.0 records for that message, in UTF-8 and in Latin-1. */
    private static final String KITCHEN_ROW = "K-che-f7213924 now temperature_c=1";

    @TempDir
    Path dir;

    @ParameterizedTest
    @ValueSource(strings = {"/in?name=K%FCche&temp=1", "/in?name=Küche&temp=1", "/in/a?K%FCche=1&K%F6che=2", "/in?name=B%DCFFET&temp=1",
        "/in/a?probe=K%FCche&temp=1", "/data/report?ID=K%FCche&dateutc=now&tempf=50", "/data/report?PASSKEY=K%FCche&tempf=50"})
    void undecodableNameInAQueryIsRejectedWithTheOption(String target) throws IOException {
        try (ListenerRig rig = new ListenerRig(dir, new MemoryRecord(), null)) {
            String answer = rig.raw(("GET " + target + " HTTP/1.1\r\n\r\n").getBytes(ISO_8859_1));
            assertStatus(400, answer);
            assertThat(answer).contains("--sensor-option encoding=");
            assertThat(rig.rows()).isEmpty();
        }
    }

    @Test
    void undecodablePointLeavesTheOthersOfAnInfluxBatch() throws IOException {
        try (ListenerRig rig = new ListenerRig(dir, new MemoryRecord(), null)) {
            String answer = rig.post("/write", "air,room=hall t1=1,temp_in=2\nair,room=Küche temp=2".getBytes(ISO_8859_1));
            assertThat(answer).contains("partial write: line 2", "encoding=", "recorded=1");
        }
    }

    @Test
    void declaredCharsetKeepsTheId() throws IOException {
        try (ListenerRig rig = new ListenerRig(dir, new MemoryRecord(), null)) {
            assertStatus(400, rig.post("/in", KITCHEN.getBytes(ISO_8859_1), "Content-Type: text/plain; charset=unheard-of"));
            rig.post("/in", KITCHEN.getBytes(ISO_8859_1), "Content-Type: application/json; charset=\"iso-8859-1\"");
            rig.post("/in", KITCHEN.getBytes(UTF_16), "Content-Type: application/json; charset=utf-16");
            rig.post("/in", KITCHEN, "Content-Type: application/json; charset=iso-8859-1");
            rig.post("/in", "name=K%FCche&temp=1", "Content-Type: application/x-www-form-urlencoded; charset=windows-1252");
            assertThat(rig.rows()).hasSize(4).containsOnly(KITCHEN_ROW);
        }
    }

    @Test
    void encodingOptionKeepsTheIdsOfLatin1AndUtf8Devices() throws IOException {
        try (ListenerRig rig = new ListenerRig(dir, new MemoryRecord(), null, "encoding=ISO-8859-1")) {
            rig.post("/in", KITCHEN.getBytes(ISO_8859_1), "Content-Type: application/json; charset=utf-8");
            rig.post("/in", KITCHEN.getBytes(ISO_8859_1), "Content-Type: text/plain; charset=us-ascii");
            rig.post("/in", KITCHEN);
            for (String name : List.of("K%FCche", "K%C3%BCche", "Küche")) {
                rig.get("/in?temp=1&name=" + name);
            }
            rig.raw("GET /in?temp=1&name=Küche HTTP/1.1\r\n\r\n".getBytes(ISO_8859_1));
            assertThat(rig.rows()).hasSize(7).containsOnly(KITCHEN_ROW);
        }
    }

    @Test
    void escapedDegreeSignAndLonePercentSignsAreRead() throws IOException {
        try (ListenerRig rig = new ListenerRig(dir, new MemoryRecord(), "5%@$1")) {
            assertStatus(200, rig.get("/in/a?token=5%%40%241&temp=70.7%B0F&hum=46%"));
            assertThat(rig.rows()).containsExactly("a now temperature_c=21.50 humidity_pct=46");
        }
    }
}
