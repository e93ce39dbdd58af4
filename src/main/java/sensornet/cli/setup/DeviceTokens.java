package sensornet.cli.setup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sensornet.cli.Opt;
import sensornet.cli.PathText;
import sensornet.cli.UsageException;
import sensornet.listen.ListenSettings;
import sensornet.net.Interfaces;
import sensornet.sensor.SensorSpec;
import sensornet.tls.SecretFiles;

/** The tokens of {@code listen:}, as their files have them or as setup will write them. They do not come from the key, and outlast it. */
final class DeviceTokens {
    static final String TOKEN_FILE = "token-file=";
    private static final String SHARED = "shared=";
    private static final String NONE = "none";
    private static final int TOKEN_LENGTH = 24;

    private final HostOptions options;
    private final List<String> savedSensors;
    private final Map<Path, List<String>> made = new LinkedHashMap<>();

    DeviceTokens(HostOptions options) {
        this.options = options;
        savedSensors = options.all(Opt.SENSOR);
    }

    List<SensorSpec> listeners() {
        return options.sensors().stream().filter(ListenSettings::isListener).toList();
    }

    boolean isThisMachineOnly() {
        return Interfaces.isThisMachineOnly(options.get(Opt.BIND, Opt.BIND.byDefault));
    }

    /**
     * Gives the group's token to each {@code listen:} that the network can reach, since the peer does not start without one. A new one
     * is also shared, so that its devices may send to two hosts.
     */
    void guardListeners() {
        for (SensorSpec spec : listeners()) {
            if (option(spec, TOKEN_FILE).isEmpty() && !isThisMachineOnly()) {
                options.add(Opt.SENSOR_OPTION, List.of(spec.id() + ":" + TOKEN_FILE + keepOrMake()));
            }
            if (option(spec, SHARED).isEmpty() && savedSensors.stream().noneMatch(value -> value.endsWith("listen:" + spec.argument()))) {
                options.add(Opt.SENSOR_OPTION, List.of(spec.id() + ":" + SHARED + true));
            }
        }
    }

    /** Returns the file of the group's token. */
    Path keepOrMake() {
        Path file = files().get(0);
        if (!exists(file) && file.equals(usualFile())) {
            made.put(file, List.of(SetupGroup.randomWord(TOKEN_LENGTH)));
        }
        return file;
    }

    /** Takes the tokens of a join line. Those that this host's listeners take stay, since devices have them. */
    void adopt(List<String> theirs) throws IOException {
        if (theirs.isEmpty()) {
            return;
        }
        List<String> both = Stream.concat(theirs.stream(), listeners().isEmpty() ? Stream.empty() : all().stream()).distinct()
                .toList();
        for (SensorSpec spec : listeners()) {
            if (fileOf(spec).isPresent() && !of(spec).equals(both)) {
                options.add(Opt.SENSOR_OPTION, List.of(spec.id() + ":" + TOKEN_FILE + usualFile()));
            }
        }
        if (files().contains(usualFile()) && !read(usualFile()).equals(both)) {
            made.put(usualFile(), both);
        }
    }

    /** The group's own first. None on a host of release 0.5.0 without a listener. */
    List<String> all() throws IOException {
        List<String> all = new ArrayList<>();
        for (Path file : files()) {
            all.addAll(read(file));
        }
        return all.stream().distinct().toList();
    }

    /** Those for a listener's devices. On loopback it takes any, and will ask for the group's once the host has a network. */
    List<String> of(SensorSpec listener) throws IOException {
        return option(listener, TOKEN_FILE).equals(Optional.of(NONE)) ? List.of() : read(fileOf(listener).orElse(files().get(0)));
    }

    /** One that an earlier release has set up is not. */
    boolean isShared(SensorSpec listener) {
        return option(listener, SHARED).equals(Optional.of("true"));
    }

    /** Empty if its port is open. */
    Optional<Path> fileOf(SensorSpec listener) {
        return option(listener, TOKEN_FILE).filter(value -> !value.equals(NONE)).map(Path::of);
    }

    /** The value that counts for that source. */
    private Optional<String> option(SensorSpec spec, String key) {
        return Stream.of(key, spec.id() + ":" + key).flatMap(start -> options.all(Opt.SENSOR_OPTION).stream()
                .filter(option -> option.startsWith(start)).map(option -> option.substring(start.length()))).reduce((first, last) -> last);
    }

    /** Those that listeners name, or else the usual one. */
    private List<Path> files() {
        List<Path> named = listeners().stream().flatMap(spec -> fileOf(spec).stream()).toList();
        return named.isEmpty() ? List.of(usualFile()) : named;
    }

    private Path usualFile() {
        return options.path().resolveSibling("device-token");
    }

    private boolean exists(Path file) {
        return made.containsKey(file) || Files.exists(file);
    }

    private List<String> read(Path file) throws IOException {
        if (made.containsKey(file)) {
            return made.get(file);
        }
        return exists(file) ? SecretFiles.lines("token-file", file) : List.of();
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
                    : keep(SecretFiles.lines("token-file", file))));
        }
        return placed;
    }

    /** Returns its file, which is never one whose token devices may use. */
    private Path keep(List<String> tokens) {
        Path free = IntStream.iterate(1, n -> n + 1).mapToObj(n -> Path.of(usualFile() + (n == 1 ? "" : "-" + n)))
                .filter(path -> !exists(path)).findFirst().orElseThrow();
        made.put(free, tokens);
        return free;
    }

    Map<Path, byte[]> unwritten() {
        Map<Path, byte[]> files = new LinkedHashMap<>();
        made.forEach((file, tokens) -> files.put(file, (String.join("\n", tokens) + "\n").getBytes(StandardCharsets.UTF_8)));
        return files;
    }

    /** The text of the sensor options, so that it can be checked before the files exist. */
    String withoutUnwritten(String text) {
        String result = text;
        for (Path file : made.keySet()) {
            result = result.replaceAll(Pattern.quote(TOKEN_FILE + file) + "(?![\\w-])", TOKEN_FILE + NONE);
        }
        return result;
    }
}
