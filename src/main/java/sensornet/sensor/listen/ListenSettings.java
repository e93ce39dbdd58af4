package sensornet.sensor.listen;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import sensornet.sensor.SensorSpec;
import sensornet.sensor.source.OptionKey;
import sensornet.sensor.source.SensorOption;
import sensornet.sensor.source.SensorOptions;
import sensornet.sensor.source.Texts;
import sensornet.tls.SecretFiles;
import sensornet.tls.TlsException;

/** The validated settings of one {@code --sensor listen:PORT}. It has no logger, since it is used before logging is set up. */
public final class ListenSettings {
    private static final String SOURCE = "listen";
    private static final String TOKEN_FILE = "token-file";
    private static final String NO_TOKEN = "none";

    private final String sensor;
    private final int port;
    private final SensorOptions options;
    private final DeviceToken token;

    /** @param token null if everybody may add readings */
    ListenSettings(String sensor, int port, SensorOptions options, DeviceToken token) {
        this.sensor = sensor;
        this.port = port;
        this.options = options;
        this.token = token;
    }

    /**
     * Returns the settings of each {@code listen:} source among a peer's sensors, and reads their token files.
     *
     * @param isThisMachineOnly whether the {@code --bind} address is unreachable from other hosts
     * @throws IllegalArgumentException with a one-line message for the user, if a setting is invalid
     */
    public static List<ListenSettings> of(List<SensorSpec> sensors, boolean isThisMachineOnly) {
        List<SensorSpec> listeners = sensors.stream().filter(ListenSettings::isListener).toList();
        List<ListenSettings> all = new ArrayList<>();
        for (SensorSpec spec : listeners) {
            int port = port(spec.argument());
            if (port != 0 && all.stream().anyMatch(other -> other.port == port)) {
                throw new IllegalArgumentException("--sensor listen:" + port + " is given twice: one port serves all devices");
            }
            String file = tokenFile(spec, listeners);
            if (file == null && !isThisMachineOnly) {
                throw new IllegalArgumentException("--sensor listen:" + port + " would let everybody on the network add readings: give"
                        + " --sensor-option token-file=FILE (openssl rand -hex 12 > FILE), or token-file=none to allow that");
            }
            List<SensorOption> others = spec.options().all().stream().filter(option -> !isTokenFile(option)).toList();
            SensorOptions options = new SensorOptions(others, spec.options().calibrated(), spec.options().choices());
            all.add(new ListenSettings(spec.id(), port, options, file == null || file.equals(NO_TOKEN) ? null
                    : token(file)));
        }
        return all;
    }

    public static boolean isListener(SensorSpec spec) {
        return spec.source().equals(SOURCE);
    }

    private static int port(String text) {
        if (!text.matches("\\d{1,5}") || Integer.parseInt(text) > 65_535) {
            throw new IllegalArgumentException("--sensor " + Texts.shown("listen:" + text) + " must end in a port up to 65535, such as"
                    + " listen:8086; set the address with --bind");
        }
        return Integer.parseInt(text);
    }

    private static boolean isTokenFile(SensorOption option) {
        return option.key().word().equals(TOKEN_FILE);
    }

    /** Returns the listener's token file, or null. Rejects an unknown listener id, so that a typo cannot leave a port unprotected. */
    private static String tokenFile(SensorSpec spec, List<SensorSpec> listeners) {
        String own = null;
        String general = null;
        for (SensorOption option : spec.options().all().stream().filter(ListenSettings::isTokenFile).toList()) {
            if (option.sensor().isEmpty()) {
                general = option.value();
            } else if (option.sensor().equals(spec.id())) {
                own = option.value();
            } else if (listeners.stream().noneMatch(other -> other.id().equals(option.sensor()))) {
                throw new IllegalArgumentException("--sensor-option " + option.sensor()
                        + ":token-file does not name a listen source: a token applies to a whole port,"
                        + " so use the id of the listen source, such as " + spec.id());
            }
        }
        return own == null ? general : own;
    }

    private static DeviceToken token(String file) {
        try {
            return new DeviceToken(SecretFiles.lines(TOKEN_FILE, Path.of(file)));
        } catch (TlsException | InvalidPathException e) {
            throw new IllegalArgumentException("--sensor-option " + e.getMessage(), e);
        }
    }

    String sensor() {
        return sensor;
    }

    int port() {
        return port;
    }

    /** Returns the sensor options, except for {@code token-file}. */
    SensorOptions options() {
        return options;
    }

    /** Returns whether {@code shared=true} applies to any sensor on this port. */
    boolean mayShare() {
        return options.all().stream().anyMatch(option -> option.key() == OptionKey.SHARED && isShared(option.sensor()));
    }

    boolean isShared(String id) {
        return options.isShared(id, sensor);
    }

    /** Returns the sensor's {@code dedup} window, or null if it has none. */
    Duration dedup(String id) {
        return options.fieldRules(id, sensor).dedup();
    }

    /** Returns the port's token, or null if none is required. */
    DeviceToken token() {
        return token;
    }

    String masked(String message) {
        return token == null ? message : token.masked(message);
    }
}
