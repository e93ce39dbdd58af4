package sensornet.process.setup;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A stand-in for systemctl. Its restart waits while the file "restarting" exists, and then fails if the file "broken" does. */
final class SlowSystemctl {
    private static final String SCRIPT = """
            #!/bin/sh
            echo "$PWD/peer.env"
            [ "$1" = restart ] || exit 0
            for i in $(seq 600); do [ -e restarting ] || break; sleep 0.1; done
            [ ! -e broken ]
            """;

    private SlowSystemctl() {
    }

    static void installIn(Path directory) throws IOException {
        assertTrue(Files.writeString(directory.resolve("systemctl"), SCRIPT).toFile().setExecutable(true));
    }
}
