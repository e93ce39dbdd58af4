package sensornet.cli.setup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import sensornet.cli.Opt;
import sensornet.cli.PathText;
import sensornet.cli.UsageException;
import sensornet.listen.ListenSettings;
import sensornet.net.Interfaces;
import sensornet.sensor.SensorSpec;
import sensornet.tls.SecretFiles;

/** The token files of {@code listen:} that setup is about to write beside the options. */
final class DeviceTokens {
    private static final String TOKEN_FILE = "token-file=";
    private static final int TOKEN_LENGTH = 24;

    private final HostOptions options;
    private final Map<Path, byte[]> made = new LinkedHashMap<>();

    DeviceTokens(HostOptions options) {
        this.options = options;
    }

    /** Gives a token to each {@code listen:} that the network can reach, since the peer does not start without one. */
    void guardListeners() {
        for (SensorSpec spec : options.sensors()) {
            boolean hasToken = options.all(Opt.SENSOR_OPTION).stream()
                    .anyMatch(option -> option.startsWith(TOKEN_FILE) || option.startsWith(spec.id() + ":" + TOKEN_FILE));
            if (ListenSettings.isListener(spec) && !hasToken && !Interfaces.isThisMachineOnly(options.get(Opt.BIND, Opt.BIND.byDefault))) {
                options.add(Opt.SENSOR_OPTION, List.of(spec.id() + ":" + TOKEN_FILE + keep(SetupGroup.randomWord(TOKEN_LENGTH))));
            }
        }
    }

    /** The service has another working directory, and cannot read a home directory or /tmp. So it gets a copy, as of the key. */
    List<String> placed(List<String> values) throws UsageException, IOException {
        List<String> placed = new ArrayList<>();
        for (String value : values) {
            Matcher token = Pattern.compile("((?:[^=]*:)?" + TOKEN_FILE + ")(?!none$)(.+)").matcher(value);
            if (!token.matches()) {
                placed.add(value);
                continue;
            }
            Path file = PathText.of(Opt.SENSOR_OPTION.flag + " " + value, token.group(2)).toAbsolutePath().normalize();
            boolean isCopied = !file.startsWith(options.path().resolveSibling("")) && Files.isRegularFile(file)
                    && new SystemService(options.peerId()).reads(options.path());
            placed.add(token.group(1) + (!isCopied ? file
                    : keep(SecretFiles.line("token-file", file))));
        }
        return placed;
    }

    /** Returns its file, which is never one whose token devices may use. */
    private Path keep(String token) {
        Path free = IntStream.iterate(1, n -> n + 1).mapToObj(n -> options.path().resolveSibling("device-token" + (n == 1 ? "" : "-" + n)))
                .filter(path -> !Files.exists(path) && !made.containsKey(path)).findFirst().orElseThrow();
        made.put(free, (token + "\n").getBytes(StandardCharsets.UTF_8));
        return free;
    }

    Map<Path, byte[]> unwritten() {
        return new LinkedHashMap<>(made);
    }

    /** After an answer was taken back. */
    void forgetUnused() {
        made.keySet().removeIf(file -> options.all(Opt.SENSOR_OPTION).stream().noneMatch(option -> option.endsWith(TOKEN_FILE + file)));
    }

    /** The text of the sensor options, so that it can be checked before the files exist. */
    String withoutUnwritten(String text) {
        String result = text;
        for (Path file : made.keySet()) {
            result = result.replaceAll(Pattern.quote(TOKEN_FILE + file) + "(?![\\w-])", TOKEN_FILE + "none");
        }
        return result;
    }
}
