package sensornet.base.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;

/** Fuzz target: a sensor's command. Whatever stands behind a password, that stays hidden. */
public final class PasswordsFuzz {
    private static final String SECRET = "\u0100\u0101";

    private PasswordsFuzz() {
    }

    public static void fuzzerTestOneInput(byte[] input) {
        String command = "mosquitto_sub -P " + SECRET + new String(input, UTF_8).replace("\u0100", "");
        Passwords.remove(Passwords.in(command), command);
        if (Passwords.hide(command).contains(SECRET)) {
            throw new AssertionError(command);
        }
    }

    public static List<byte[]> seeds() {
        return List.of(" | curl -su 'a:b c' -H \"X-Api-Key: \\\"d\" http://e:f@g/?token=h; sshpass -p i".getBytes(UTF_8));
    }
}
