package sensornet.tls;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Fuzz target: the content of a key file. */
public final class KeyFuzz {
    private KeyFuzz() {
    }

    public static void fuzzerTestOneInput(byte[] file) {
        try {
            for (GroupKey key : GroupKey.parse(new String(file, StandardCharsets.UTF_8))) {
                if (!GroupKey.parse(key.line()).get(0).changeToken().equals(key.changeToken())) {
                    throw new AssertionError("written and read again, it is another key");
                }
            }
        } catch (IllegalArgumentException refused) {
            if (refused.getMessage().matches("(?s).*(\\n|\\p{XDigit}{16}).*")) {
                throw new AssertionError("the refusal shows the file: " + refused.getMessage(), refused);
            }
        }
    }

    public static List<byte[]> seeds() {
        return List.of(("# old and new\r\n" + GroupKeyTest.KNOWN + "\n\n" + GroupKeyTest.KNOWN).getBytes(StandardCharsets.UTF_8));
    }
}
