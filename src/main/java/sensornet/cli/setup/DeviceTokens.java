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
import sensornet.cli.common.Opt;
import sensornet.cli.common.PathText;
import sensornet.cli.common.UsageException;
import sensornet.replication.net.Interfaces;
import sensornet.sensor.SensorSpec;
import sensornet.sensor.listen.ListenSettings;
import sensornet.tls.SecretFiles;

/**
 * Manages the tokens that devices send to {@code listen:} sources, both those on disk and those that setup has yet to write. Tokens are not
 * derived from the group key, so they stay valid when the key changes.
 */
final class DeviceTokens {
    static final String TOKEN_FILE = "token-file=";
    private static final String SHARED = "shared=";
    private static final String NONE = "none";
    private static final int TOKEN_LENGTH = 24;

    private final HostOptions options;
    private final List<String> savedSensors;
    private final Map<Path, List<String>> staged = new LinkedHashMap<>();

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
     * Gives the group's token to each network-reachable listener without a {@code token-file} option, or the peer would not start. A newly
     * added listener also defaults to {@code shared=true}, so that its devices can send to two hosts.
     */
    void guardListeners() {
        for (SensorSpec spec : listeners()) {
            if (option(spec, TOKEN_FILE).isEmpty() && !isThisMachineOnly()) {
                options.add(Opt.SENSOR_OPTION, List.of(spec.id() + ":" + TOKEN_FILE + ensureGroupToken()));
            }
            if (option(spec, SHARED).isEmpty() && savedSensors.stream().noneMatch(value -> value.endsWith("listen:" + spec.argument()))) {
                options.add(Opt.SENSOR_OPTION, List.of(spec.id() + ":" + SHARED + true));
            }
        }
    }

    /** Returns the file of the group's token. If that is the default file and it is missing, generates a token to be written. */
    Path ensureGroupToken() {
        Path file = files().get(0);
        if (!exists(file) && file.equals(defaultFile())) {
            staged.put(file, List.of(SetupGroup.randomWord(TOKEN_LENGTH)));
        }
        return file;
    }

    /** Adopts the tokens of a join line. Tokens that this host's listeners already accept are kept, because devices use them. */
    void adopt(List<String> joinTokens) throws IOException {
        if (joinTokens.isEmpty()) {
            return;
        }
        List<String> merged = Stream.concat(joinTokens.stream(), listeners().isEmpty() ? Stream.empty() : all().stream()).distinct()
                .toList();
        for (SensorSpec spec : listeners()) {
            if (fileOf(spec).isPresent() && !of(spec).equals(merged)) {
                options.add(Opt.SENSOR_OPTION, List.of(spec.id() + ":" + TOKEN_FILE + defaultFile()));
            }
        }
        if (files().contains(defaultFile()) && !read(defaultFile()).equals(merged)) {
            staged.put(defaultFile(), merged);
        }
    }

    /** Returns all tokens, with the group's token first. A host that release 0.5.0 set up without a listener has none. */
    List<String> all() throws IOException {
        List<String> all = new ArrayList<>();
        for (Path file : files()) {
            all.addAll(read(file));
        }
        return all.stream().distinct().toList();
    }

    /**
     * Returns the tokens that a listener's devices should send. For a loopback listener without a token file, these are the group's tokens:
     * it accepts any token, but will require the group's once the host has a network.
     */
    List<String> of(SensorSpec listener) throws IOException {
        return option(listener, TOKEN_FILE).equals(Optional.of(NONE)) ? List.of() : read(fileOf(listener).orElse(files().get(0)));
    }

    /** Returns whether the listener has {@code shared=true}. Listeners that an earlier release set up may lack this option. */
    boolean isShared(SensorSpec listener) {
        return option(listener, SHARED).equals(Optional.of("true"));
    }

    /** Returns the listener's token file, or empty if the listener requires no token. */
    Optional<Path> fileOf(SensorSpec listener) {
        return option(listener, TOKEN_FILE).filter(value -> !value.equals(NONE)).map(Path::of);
    }

    /** Returns a sensor option's effective value: the last one given with the source's id, or else the last one without an id. */
    private Optional<String> option(SensorSpec spec, String key) {
        return Stream.of(key, spec.id() + ":" + key).flatMap(start -> options.all(Opt.SENSOR_OPTION).stream()
                .filter(option -> option.startsWith(start)).map(option -> option.substring(start.length()))).reduce((first, last) -> last);
    }

    /** Returns the token files that the listeners name, or the default file if they name none. */
    private List<Path> files() {
        List<Path> named = listeners().stream().flatMap(spec -> fileOf(spec).stream()).toList();
        return named.isEmpty() ? List.of(defaultFile()) : named;
    }

    private Path defaultFile() {
        return options.path().resolveSibling("device-token");
    }

    private boolean exists(Path file) {
        return staged.containsKey(file) || Files.exists(file);
    }

    private List<String> read(Path file) throws IOException {
        if (staged.containsKey(file)) {
            return staged.get(file);
        }
        return exists(file) ? SecretFiles.lines("token-file", file) : List.of();
    }

    /**
     * Returns the sensor options with absolute token file paths, because the service has another working directory. The service gets a copy
     * of any token file outside the configuration directory, because it has its own /tmp and may be unable to read a home directory.
     */
    List<String> resolveTokenFiles(List<String> values) throws UsageException, IOException {
        List<String> resolved = new ArrayList<>();
        for (String value : values) {
            Matcher token = Pattern.compile("((?:[^=]*:)?" + TOKEN_FILE + ")(?!none$)(.+)").matcher(value);
            if (!token.matches()) {
                resolved.add(value);
                continue;
            }
            Path file = PathText.of(Opt.SENSOR_OPTION.flag + " " + value, token.group(2)).toAbsolutePath().normalize();
            boolean isCopied = !file.startsWith(options.path().resolveSibling("")) && Files.isRegularFile(file)
                    && new SystemService(options.peerId()).reads(options.path());
            resolved.add(token.group(1) + (!isCopied ? file
                    : stageInNewFile(SecretFiles.lines("token-file", file))));
        }
        return resolved;
    }

    /** Stages the tokens for writing and returns their path. The path is always new, so no token in use is overwritten. */
    private Path stageInNewFile(List<String> tokens) {
        Path free = IntStream.iterate(1, n -> n + 1).mapToObj(n -> Path.of(defaultFile() + (n == 1 ? "" : "-" + n)))
                .filter(path -> !exists(path)).findFirst().orElseThrow();
        staged.put(free, tokens);
        return free;
    }

    Map<Path, byte[]> unwritten() {
        Map<Path, byte[]> files = new LinkedHashMap<>();
        staged.forEach((file, tokens) -> files.put(file, (String.join("\n", tokens) + "\n").getBytes(StandardCharsets.UTF_8)));
        return files;
    }

    /** Replaces each unwritten token file in the sensor options with "none", so that the options can be validated before saving. */
    String withoutUnwritten(String text) {
        String result = text;
        for (Path file : staged.keySet()) {
            result = result.replaceAll(Pattern.quote(TOKEN_FILE + file) + "(?![\\w-])", TOKEN_FILE + NONE);
        }
        return result;
    }
}
