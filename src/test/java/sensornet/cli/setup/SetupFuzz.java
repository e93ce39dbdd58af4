package sensornet.cli.setup;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import sensornet.tls.GroupKey;
import sensornet.tls.KeyFuzz;

/** Fuzz target: a file of options, a value in one, limits, and a join line. */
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
        assertLimitsRoundTripOrAreRefused(text);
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

    private static void assertLimitsRoundTripOrAreRefused(String answer) {
        try {
            String limits = ShortLimits.expand(answer, null);
            if (!ShortLimits.expand(limits, null).equals(limits)) {
                throw new AssertionError("typed again, they are other limits: " + limits);
            }
        } catch (IllegalArgumentException refused) {
            if (refused.getMessage().contains("\n")) {
                throw new AssertionError("the refusal has several lines", refused);
            }
        }
    }

    public static List<byte[]> seeds() {
        List<GroupKey> keys = GroupKey.parse(new String(KeyFuzz.seeds().get(0), StandardCharsets.UTF_8));
        return Stream.of("-15 °C for 1h", "2-8", "-15 to -25F",
                "# c\nA='x\ny'\nB = \"a\\\"b\" c\\\n d \r\nexport C=1", new JoinLine("a", keys, Map.of("PEER_GROUP", "g")).text())
                .map(seed -> seed.getBytes(StandardCharsets.UTF_8)).toList();
    }
}
