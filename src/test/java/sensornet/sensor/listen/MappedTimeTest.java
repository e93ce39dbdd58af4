package sensornet.sensor.listen;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.sensor.source.FormerIds;

/** Tests which of a message's times is recorded if a {@code map} option names one. */
class MappedTimeTest {
    private static String time(String option, String body) {
        UploadParser parser = new UploadParser(ListenerRig.settings(null, option), ListenerRig.CLOCK, FormerIds.NONE, count -> { });
        return new String(parser.text("cooler", body.replace('`', '"').getBytes(UTF_8)).payload(0), UTF_8).split("\\|")[2];
    }

    @ParameterizedTest
    @CsvSource({"cooler:map=epoch:timestamp,1767225600,00", "map=epoch:timestamp,1767225600,00", "other:map=epoch:timestamp,1767225600,06",
        "cooler:map=bat:battery,1767225600,06", "cooler:map=epoch:timestamp,null,06", "cooler:map=epoch:timestamp,0,06"})
    void loRaWanUplinkUsesItsReceiveTimeUnlessAValidTimeFieldIsMapped(String option, String epoch, String hour) {
        assertEquals("2026-01-01T" + hour + ":00:00Z", time(option, "{`end_device_ids`:{`device_id`:`cooler`},`uplink_message`:{"
                + "`received_at`:`2026-01-01T06:00:00Z`,`decoded_payload`:{`epoch`:" + epoch + ",`temperature`:4.25}}}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{`timestamp`:1767229000,`at`:1767225600,`temp`:4}", "at=1767225600 temp=4",
        "received_at,at,temp\n2026-01-01T06:00:00Z,1767225600,4"})
    void mappedTimeFieldIsTheTimestampInJsonKeyValueAndCsvBodies(String body) {
        assertEquals("2026-01-01T00:00:00Z", time("cooler:map=at:timestamp", body));
    }
}
