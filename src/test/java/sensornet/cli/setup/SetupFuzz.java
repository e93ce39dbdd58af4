package sensornet.cli.setup;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import sensornet.tls.GroupKey;
import sensornet.tls.KeyFuzz;

/** Fuzz target: a file of options, a value in one, and a join line. */
public final class SetupFuzz {
    private SetupFuzz() {
    }

    public static void fuzzerTestOneInput(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        if (!Arrays.equals(EnvFile.of(input).bytes(), input)) {
            throw new AssertionError("reading has changed the file");
        }
        if (!EnvFile.EMPTY.with("A", "?").with("B", "b").with("A", text).values().equals(Map.of("A", text, "B", "b"))) {
            throw new AssertionError("written and read again, it is another value: " + text);
        }
        try {
            JoinLine line = JoinLine.parse(text);
            if (!JoinLine.parse(line.text()).text().equals(line.text())) {
                throw new AssertionError("written and read again, it is another line");
            }
        } catch (IllegalArgumentException refused) {
            if (refused.getMessage().matches("(?s).*(\\n|\\w{20}).*")) {
                throw new AssertionError("the refusal shows the line: " + refused.getMessage(), refused);
            }
        }
    }

    public static List<byte[]> seeds() {
        List<GroupKey> keys = GroupKey.parse(new String(KeyFuzz.seeds().get(0), StandardCharsets.UTF_8));
        return Stream.of("# c\nA='x\ny'\nB = \"a\\\"b\" c\\\n d \r\nexport C=1", new JoinLine("a", keys, Map.of("PEER_GROUP", "g")).text())
                .map(seed -> seed.getBytes(StandardCharsets.UTF_8)).toList();
    }
}
