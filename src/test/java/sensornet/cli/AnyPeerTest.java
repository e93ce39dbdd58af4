package sensornet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnyPeerTest {
    @ParameterizedTest
    @CsvSource({"127.0.0.1:80,true", "[::1]:80,true", "203.0.113.77:80,false", "[2001:db8::1]:80,false", "localhost:80,false"})
    void onlyAnIpAddressOfThisMachineGetsATokenOverPlainHttp(String page, boolean expected) {
        assertEquals(expected, AnyPeer.isOnThisMachine(page));
    }
}
