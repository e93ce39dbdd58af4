package sensornet.monitor.notify.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChannelUrlEscapesTest {
    @ParameterizedTest
    @CsvSource({"a+b,a+b", "100%,100%", "%zz%4,%zz%4", "5%%40x,5%@x", "%2541,%41", "grün%2F%C3%BC,grün/ü", "%241%5C,$1\\"})
    void passwordKeepsEverythingButItsEscapes(String written, String password) {
        assertEquals(password, ChannelUrl.decode(written));
    }
}
