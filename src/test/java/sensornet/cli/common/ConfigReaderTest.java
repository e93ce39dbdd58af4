package sensornet.cli.common;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ConfigReaderTest {
    static Stream<Opt> switches() {
        return Stream.of(Opt.values()).filter(Opt::isSwitch);
    }

    /** Setup and doctor ask only this method. What it lets pass is written to peer.env, and the service then does not start. */
    @ParameterizedTest
    @MethodSource("switches")
    void everySwitchRefusesANonBooleanEnvironmentValue(Opt opt) throws UsageException {
        RawOptions raw = RawOptions.read(List.of(), Map.of(opt.variable(), "maybe"));
        String message = assertThrows(UsageException.class, () -> ConfigReader.read(raw)).getMessage();
        assertTrue(message.contains(opt.variable()) && message.endsWith("must be true or false"), message);
    }
}
