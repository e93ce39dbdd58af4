package sensornet.base.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** With real failures, so it shows most on a system that does not speak English, as in {@code .ci/run}. */
class SystemFailureTest {
    private static List<SystemFailure> causes(IOException failure) {
        return Stream.of(SystemFailure.values()).filter(kind -> kind.isCauseOf(failure)).toList();
    }

    @Test
    void realPortInUseAndConnectionRefusedErrorsAreRecognized() throws IOException {
        InetAddress host = InetAddress.getLoopbackAddress();
        int port;
        try (ServerSocket first = new ServerSocket(0, 1, host)) {
            port = first.getLocalPort();
            assertEquals(List.of(SystemFailure.PORT_IN_USE),
                    causes(assertThrows(IOException.class, () -> new ServerSocket(port, 1, host).close())));
        }
        assertEquals(List.of(SystemFailure.REFUSED), causes(assertThrows(IOException.class, () -> new Socket(host, port).close())));
    }

    @Test
    void writeToAnExitedProcessIsRecognizedAsABrokenPipe() throws IOException {
        Process reader = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-version").start();
        try (OutputStream pipe = reader.getOutputStream()) {
            assertEquals(List.of(SystemFailure.BROKEN_PIPE), causes(assertThrows(IOException.class, () -> pipe.write(new byte[1 << 21]))));
        }
    }

    @Test
    void timeoutsAndUnreachableNetworksAreNotClassifiedAsRefused() {
        Stream.of("Connection timed out", "Connection timed out: no further information", "Operation timed out", "Network is unreachable",
                "Die Wartezeit für die Verbindung ist abgelaufen", "Keine Route zum Zielrechner", "", null)
                .forEach(text -> assertEquals(List.of(), causes(new ConnectException(text)), text));
    }
}
