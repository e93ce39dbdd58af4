package sensornet.cli.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import sensornet.PeerConfig;
import sensornet.cli.common.ChangeOptions;
import sensornet.cli.common.ConfigReader;
import sensornet.cli.common.Opt;
import sensornet.cli.common.PathText;
import sensornet.cli.common.PeerDirectories;
import sensornet.cli.common.RawOptions;
import sensornet.cli.common.Secrets;
import sensornet.cli.common.UsageException;
import sensornet.http.OwnNames;
import sensornet.monitor.notify.channel.ChannelOption;
import sensornet.replication.store.directory.DataDirectory;
import sensornet.sensor.SensorSpec;
import sensornet.sensor.source.SensorIds;

/** The service's configuration: {@code peer.env}, {@code HOST.env} and secrets. Edits stay in memory until {@link #save}. */
public final class HostOptions {
    private static final String CONFIG_DIR = "--config-dir";

    private final Path directory;
    private final EnvFile savedPeerEnv;
    private EnvFile peerEnv;
    /** The contents of {@code HOST.env}. This file overrides {@code peer.env}, so any variable it defines is edited here. */
    private EnvFile hostEnv = EnvFile.EMPTY;
    private EnvFile savedHostEnv = EnvFile.EMPTY;
    private String id = "";
    private final DeviceTokens tokens;
    private final HostKey key = new HostKey(this);
    private final Map<Path, byte[]> previousContents = new LinkedHashMap<>();

    public HostOptions(Path directory) throws IOException {
        this.directory = directory;
        savedPeerEnv = EnvFile.read(directory.resolve("peer.env"));
        peerEnv = savedPeerEnv;
        findId();
        tokens = new DeviceTokens(this);
    }

    /** Determines the peer id and loads the matching {@code HOST.env}. Call it again after changing the data directory. */
    void findId() throws IOException {
        String found = savedId();
        if (!found.equals(id)) {
            id = found;
            readHostEnv();
        }
    }

    /** Loads {@code HOST.env}. If the file is missing or empty, a renamed host keeps the lines from its previous file. */
    private void readHostEnv() throws IOException {
        savedHostEnv = hostEnvPath().equals(path()) ? EnvFile.EMPTY : EnvFile.read(hostEnvPath());
        hostEnv = savedHostEnv.bytes().length > 0 ? savedHostEnv : hostEnv;
    }

    void rename(String name) throws IOException {
        setVariable(Opt.PEER_ID.variable(), SensorIds.check("peer id", name));
        findId();
    }

    /** Adds {@code --config-dir} and all peer options. The peer options are hidden, because {@code peer --help} explains them. */
    static void addTo(CommandSpec spec) {
        spec.addOption(OptionSpec.builder(CONFIG_DIR).type(String.class).paramLabel("DIR")
                .description("Directory of peer.env and group.key. Default: " + SystemService.CONFIG + ".").build());
        for (Opt opt : Opt.values()) {
            spec.addOption(RawOptions.option(opt).hidden(true).build());
        }
    }

    static Path directory(ParseResult line) throws UsageException {
        String text = line.matchedOptionValue(CONFIG_DIR, SystemService.CONFIG.toString());
        if (text.isBlank()) {
            throw new UsageException(CONFIG_DIR + " is empty: give it a value or leave it out");
        }
        return PathText.of(CONFIG_DIR + " " + text, text).toAbsolutePath().normalize();
    }

    static List<String> given(ParseResult line, Opt opt) {
        return line.hasMatchedOption(opt.flag) ? line.matchedOption(opt.flag).stringValues() : List.of();
    }

    Path path() {
        return directory.resolve("peer.env");
    }

    private Path hostEnvPath() {
        return directory.resolve(SensorIds.safe(id) + ".env");
    }

    /** Returns the option files in the order in which the service reads them. */
    List<Path> paths() {
        return hostEnv.bytes().length == 0 ? List.of(path()) : List.of(path(), hostEnvPath());
    }

    List<String> warnings() {
        return Stream.concat(peerEnv.warnings().stream(),
                hostEnv.warnings().stream().map(warning -> hostEnvPath() + ": " + warning)).toList();
    }

    /** Returns the environment variables that the peer will see, with {@code HOST.env} overriding {@code peer.env}. */
    Map<String, String> variables() {
        Map<String, String> variables = peerEnv.values();
        variables.putAll(hostEnv.values());
        variables.computeIfPresent(Opt.PEER_ID.variable(), (name, value) -> id); // The id in the systemd unit's name overrides both files.
        return variables;
    }

    Path pathOf(String variable) {
        return hostEnv.values().containsKey(variable) ? hostEnvPath() : path();
    }

    void setVariable(String name, String value) {
        boolean isInHostEnv = hostEnv.values().containsKey(name);
        hostEnv = isInHostEnv ? hostEnv.with(name, value) : hostEnv;
        peerEnv = isInHostEnv && !name.equals(Opt.PEER_ID.variable()) ? peerEnv : peerEnv.with(name, value);
    }

    /** Returns whether setup or the user has written the options of a host, as opposed to a freshly installed file. */
    boolean isConfigured() {
        return has(Opt.BIND) || has(Opt.SENSOR);
    }

    boolean has(Opt opt) {
        return !all(opt).isEmpty();
    }

    List<String> all(Opt opt) {
        return RawOptions.ofVariable(opt, variables().getOrDefault(opt.variable(), ""));
    }

    String get(Opt opt, String otherwise) {
        return has(opt) ? all(opt).get(0) : otherwise;
    }

    void set(Opt opt, String value) {
        set(opt, List.of(value));
    }

    /** Sets an option's values. They are separated by commas, or by line breaks if commas would be ambiguous. */
    void set(Opt opt, List<String> values) {
        if (values.stream().anyMatch(value -> value.isBlank() || value.lines().count() > 1)) {
            throw new IllegalArgumentException(opt.flag + " is empty or has several lines: give it a value in one line");
        }
        List<String> stripped = values.stream().map(String::strip).toList();
        String commas = String.join(",", stripped);
        if (!stripped.equals(all(opt))) {
            setVariable(opt.variable(), RawOptions.ofVariable(opt, commas).equals(stripped) ? commas : String.join("\n", stripped) + "\n");
        }
    }

    /** Adds values to a repeatable option. A new value replaces existing values for the same sensor, channel or option key. */
    void add(Opt opt, List<String> values) {
        add(opt, values, all(opt));
    }

    /** @param replaceable the existing values that a new one may replace */
    void add(Opt opt, List<String> values, List<String> replaceable) {
        List<String> all = new ArrayList<>(all(opt));
        if (opt == Opt.SENSOR) {
            values.forEach(value -> addSensor(value, all.size()));
            return;
        }
        Set<String> subjects = values.stream().map(value -> subject(opt, value)).collect(Collectors.toSet());
        all.removeIf(old -> replaceable.contains(old) && !values.contains(old) && subjects.contains(subject(opt, old)));
        set(opt, Stream.concat(all.stream(), values.stream()).distinct().toList());
    }

    private static String subject(Opt opt, String value) {
        if (opt != Opt.NOTIFY) {
            // The options map, only and drop may be repeated for one sensor, so the whole value identifies them.
            return value.matches("([^=]*:)?(map|only|drop)=.*") ? value : value.replaceFirst("=.*", "");
        }
        try {
            ChannelOption channel = ChannelOption.parse(value);
            // The scheme does not count, so that a URL with TLS replaces the one without.
            return !channel.name().isEmpty() ? channel.name()
                    : channel.senders().stream().map(each -> each.destination().replaceFirst("^https?:", "")).toList() + channel.after();
        } catch (IllegalArgumentException e) {
            return value; // check() will report the invalid value.
        }
    }

    /**
     * Adds a {@code --sensor} value, or replaces the existing entry for the same sensor. Returns the sensor's id.
     *
     * @param replaceable the number of entries at the start of the list that the value may replace
     */
    String addSensor(String value, int replaceable) {
        List<String> all = new ArrayList<>(all(Opt.SENSOR));
        if (value.equals("none") || all.equals(List.of("none"))) {
            all.clear();
        }
        KnownProbes probes = KnownProbes.in(peerDir());
        List<SensorSpec> known = sensors(all, probes);
        if (!known.equals(SensorSpec.parseAll(all, peerId()))) { // Pin the ids, or a position-based id may clash with an explicit one.
            IntStream.range(0, all.size()).forEach(i -> all.set(i, withId(known.get(i).id(), all.get(i))));
        }
        for (int i = 0; i < Math.min(replaceable, known.size()); i++) {
            SensorSpec same = SensorSpec.parse(value, known.get(i).id());
            boolean areBothBluetooth = same.isBluetooth() && known.get(i).isBluetooth();
            if (value.startsWith(known.get(i).id() + "=") || same.equals(known.get(i)) || areBothBluetooth) {
                String successor = same.id().equals(idByPlace(i + 1)) ? value : withId(same.id(), value);
                all.set(i, same.equals(known.get(i)) ? all.get(i) : successor);
                set(Opt.SENSOR, all);
                return same.id();
            }
        }
        // Do not reuse a removed sensor's id, because the new sensor would inherit its name, limits and history.
        String free = IntStream.iterate(all.size() + 1, n -> n + 1).mapToObj(this::idByPlace).filter(id -> known.stream()
                .noneMatch(spec -> spec.id().equalsIgnoreCase(id)) && !Files.exists(peerDir().resolve(id + ".csv"))
                && !probes.group().isTaken(id)).findFirst().orElseThrow();
        SensorSpec added = SensorSpec.parse(value, free);
        String id = probes.idOf(added, peerId()).filter(old -> known.stream().noneMatch(spec -> spec.id().equalsIgnoreCase(old)))
                .orElse(added.id());
        all.add(value.equals("none") || id.equals(idByPlace(all.size() + 1)) ? value : withId(id, value));
        set(Opt.SENSOR, all);
        return id;
    }

    String idByPlace(int place) {
        return place == 1 ? peerId() : peerId() + "-" + place;
    }

    private static String withId(String id, String value) {
        return value.startsWith(id + "=") ? value : id + "=" + value;
    }

    /** Removes sensors and their options. The remaining sensors get explicit ids, because default ids depend on list position. */
    void removeSensors(List<SensorSpec> gone) {
        List<SensorSpec> known = sensors();
        List<String> values = all(Opt.SENSOR);
        List<String> kept = IntStream.range(0, known.size()).filter(i -> !gone.contains(known.get(i)))
                .mapToObj(i -> withId(known.get(i).id(), values.get(i))).toList();
        set(Opt.SENSOR, kept.isEmpty() ? List.of("none") : kept);
        set(Opt.SENSOR_OPTION, all(Opt.SENSOR_OPTION).stream()
                .filter(option -> !kept.isEmpty() && gone.stream().noneMatch(spec -> option.startsWith(spec.id() + ":"))).toList());
    }

    /** Returns the configured sensors. Each probe has the id that the peer will assign, as far as the data directory can tell. */
    List<SensorSpec> sensors() {
        List<SensorSpec> specs = SensorSpec.parseAll(all(Opt.SENSOR), peerId());
        return specs.stream().anyMatch(SensorSpec::isIdByPlace) ? sensors(all(Opt.SENSOR), KnownProbes.in(peerDir())) : specs;
    }

    private List<SensorSpec> sensors(List<String> values, KnownProbes probes) {
        return SensorSpec.parseAll(values, peerId()).stream().map(spec -> new SensorSpec(probes.idOf(spec, peerId()).orElse(spec.id()),
                spec.source(), spec.argument(), spec.options(), spec.isIdByPlace())).toList();
    }

    public String peerId() {
        return id;
    }

    /** Returns the id in peer.env, else the peer directory's name (as on a manually configured host), else the host name. */
    private String savedId() {
        String named = peerEnv.values().getOrDefault(Opt.PEER_ID.variable(), "").strip();
        if (!named.isEmpty()) {
            return named;
        }
        return dataDir().isAbsolute() ? peerIdIn(dataDir()).orElseGet(HostOptions::hostName) : hostName();
    }

    static String hostName() {
        String host = OwnNames.host().replaceFirst("\\..*", "");
        return host.isEmpty() ? "host" : SensorIds.safe(host);
    }

    /** Returns the id of a peer that has data in {@code dataDir}, preferring a running peer, or empty if there is none. */
    static Optional<String> peerIdIn(Path dataDir) {
        try {
            return PeerDirectories.in(dataDir).stream().min(Comparator.comparing(peer -> !DataDirectory.isInUse(peer)))
                    .map(peer -> String.valueOf(peer.getFileName()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    Path dataDir() {
        return dataDir(directory, Path.of(get(Opt.DATA_DIR, Opt.DATA_DIR.byDefault)));
    }

    /** Returns the effective data directory. For the installed service, the unit's {@code --data-dir} overrides the option files. */
    static Path dataDir(Path directory, Path inFile) {
        return directory.equals(SystemService.CONFIG) && Files.isDirectory(directory) ? ChangeOptions.OF_SERVICE : inFile;
    }

    Path peerDir() {
        return dataDir().resolve(peerId());
    }

    DeviceTokens tokens() {
        return tokens;
    }

    HostKey key() {
        return key;
    }

    /**
     * Parses and validates the options as the peer will.
     *
     * @throws IllegalArgumentException if the peer would not start with them
     */
    PeerConfig check() throws IOException {
        Map<String, String> variables = variables();
        variables.computeIfPresent(Opt.SENSOR_OPTION.variable(), (name, text) -> tokens.withoutUnwritten(text));
        if (key.isUnwritten()) {
            variables.put(Opt.KEY_FILE.variable(), Opt.NO_KEY); // The key file is not written yet.
            variables.remove(Opt.HTTP_TOKEN_FILE.variable()); // Without the key, this option may be rejected.
        }
        try {
            return ConfigReader.read(RawOptions.read(List.of(), variables), peerId());
        } catch (UsageException e) {
            throw new IllegalArgumentException(Secrets.hide(e.getMessage(), List.of(), variables), e);
        }
    }

    /** Makes a change, and takes it back if the peer would not start with it. */
    <T> T attempt(Supplier<T> change) throws IOException {
        EnvFile peerEnvBefore = peerEnv;
        EnvFile hostEnvBefore = hostEnv;
        try {
            T result = change.get();
            tokens.guardListeners();
            check();
            return result;
        } catch (IllegalArgumentException e) {
            peerEnv = peerEnvBefore;
            hostEnv = hostEnvBefore;
            throw e;
        }
    }

    /** Writes all changes and returns the files written. */
    Set<Path> save() throws IOException {
        Map<Path, byte[]> files = tokens.unwritten();
        files.putAll(key.unwritten());
        if (paths().contains(hostEnvPath()) && !hostEnvPath().equals(path())) {
            stage(files, hostEnvPath(), savedHostEnv, hostEnv);
        }
        stage(files, path(), savedPeerEnv, peerEnv);
        for (Path path : files.keySet()) {
            if (Files.exists(path)) {
                previousContents.put(path.toRealPath(), Files.readAllBytes(path));
            }
        }
        ConfigFiles.replace(files);
        return files.keySet();
    }

    private static void stage(Map<Path, byte[]> files, Path path, EnvFile read, EnvFile next) throws IOException {
        if (!Arrays.equals(EnvFile.read(path).bytes(), read.bytes())) {
            throw new IOException(path + " was changed while setup was running, so nothing was written: run setup again");
        }
        if (!Arrays.equals(next.bytes(), read.bytes())) {
            files.put(path, next.bytes());
        }
    }

    /** Returns the old contents of the files that {@link #save} replaced, by their real paths. New files need no restoring. */
    Map<Path, byte[]> previousContents() {
        return previousContents;
    }
}
