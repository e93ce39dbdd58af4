package sensornet.cli.common;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sensornet.PeerConfig;
import sensornet.base.host.Terminal;
import sensornet.base.text.DurationText;
import sensornet.cli.common.RawOptions.Value;
import sensornet.http.DashboardSettings;
import sensornet.model.GroupOptions;
import sensornet.monitor.notify.NotifySettings;
import sensornet.replication.group.Priority;
import sensornet.replication.group.Settings;
import sensornet.replication.net.Interfaces;
import sensornet.sensor.SensorSpec;
import sensornet.sensor.listen.ListenSettings;
import sensornet.sensor.source.OptionKey;
import sensornet.sensor.source.SensorIds;
import sensornet.sensor.source.SensorOption;
import sensornet.tls.Tls;
import sensornet.tls.TlsException;

/** Turns the text of the options into a {@link PeerConfig}, or into one line that says which value is wrong and why. */
public final class ConfigReader {
    private static final Pattern IPV4 = Pattern.compile(
            "(?:(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(?:\\.(?!$)|$)){4}");

    private static final Duration LONGEST_KEPT = Duration.ofDays(100 * 365);

    private static final Value NO_SENSOR = new Value("none", "--sensor none", "default");

    private final RawOptions raw;
    private final TlsOptions tls;
    private final String madeUpId;
    private final boolean isEmbedded;

    private ConfigReader(RawOptions raw, String madeUpId, boolean isEmbedded) throws UsageException, TlsException {
        this.raw = raw;
        this.tls = TlsOptions.of(raw);
        this.madeUpId = madeUpId;
        this.isEmbedded = isEmbedded;
    }

    /**
     * Also reads the files of the TLS options, because the certificate names the peer.
     *
     * @param madeUpId for a peer that neither an option nor a certificate names
     * @throws UsageException with one line
     * @throws TlsException one of those files cannot be used; one line
     */
    public static PeerConfig read(RawOptions raw, String madeUpId) throws UsageException, TlsException {
        return new ConfigReader(raw, madeUpId, false).read();
    }

    /** The same for a peer inside another program. */
    static PeerConfig readEmbedded(RawOptions raw, String madeUpId) throws UsageException, TlsException {
        return new ConfigReader(raw, madeUpId, true).read();
    }

    /** The same with a random id. */
    public static PeerConfig read(RawOptions raw) throws UsageException, TlsException {
        return read(raw, UUID.randomUUID().toString());
    }

    /** Every value and its source, as text; {@code config} was read from {@code raw}. */
    public static String table(RawOptions raw, PeerConfig config) {
        Table table = new Table("option", "value", "from");
        for (Opt opt : Opt.values()) {
            boolean noSensor = opt == Opt.SENSOR && !raw.isGiven(opt) && !config.sensing().hasMock();
            List<Value> values = noSensor ? List.of(NO_SENSOR) : raw.values(opt);
            if (opt == Opt.KEEP_DATA && !raw.isGiven(opt)) {
                values = List.of(); // Neither true nor false behaves like the default.
            }
            for (Value value : values) {
                table.row(opt.flag, opt.show(value.text()), value.from());
            }
            if (values.isEmpty()) {
                table.row(opt.flag, opt == Opt.PEER_ID ? config.peerId() : null, opt != Opt.PEER_ID ? "default"
                        : !config.isNamedByCertificate() ? "random, unless an earlier start left one" : "the certificate");
            }
        }
        return table.toString();
    }

    /** Only the first invalid option is reported, so the order of these lines decides which error a user sees. */
    private PeerConfig read() throws UsageException, TlsException {
        String peerId = peerId();
        long heartbeatMs = positive(Opt.HEARTBEAT_INTERVAL).toMillis();
        long heartbeatTimeoutMs = heartbeatTimeout().toMillis();
        boolean showsElection = flag(Opt.SHOW_ELECTION);
        boolean asksForReadings = raw.isGiven(Opt.SHOW_READINGS) && flag(Opt.SHOW_READINGS);
        String group = id(Opt.GROUP);
        PeerConfig.Network network = network();
        List<Settings.Seed> seeds = seeds();
        long electionTimeoutMs = positive(Opt.ELECTION_TIMEOUT).toMillis();
        long joinTimeoutMs = positive(Opt.JOIN_TIMEOUT).toMillis();
        List<SensorSpec> sensors = sensors(peerId);
        Duration sensorInterval = duration(Opt.SENSOR_INTERVAL);
        Priority priority = priority();
        int quorum = number(Opt.QUORUM, 1, 10_000);
        PeerConfig.Storage storage = storage();
        Path logDir = logDir();
        int httpPort = httpPort();
        String httpBind = raw.value(Opt.HTTP_BIND) == null ? null : notBlank(Opt.HTTP_BIND);
        Tls ownTls = tls.tlsOf(peerId);
        NotifySettings channels = notifySettings();
        int maxSensors = number(Opt.MAX_SENSORS, 1, 10_000_000);
        boolean mdns = flag(Opt.MDNS);
        PeerConfig.Sensing sensing = new PeerConfig.Sensing(sensors, sensorInterval, maxSensors, isEmbedded);
        requireKeyOnNetwork(sensing);

        long keepForMs = storage.keepFor() == null ? 0 : storage.keepFor().toMillis();
        GroupOptions agreed = new GroupOptions(quorum, priority.name(), heartbeatMs, heartbeatTimeoutMs, keepForMs);
        Settings protocol = new Settings(group, agreed, priority, electionTimeoutMs, joinTimeoutMs, seeds);
        DashboardSettings dashboard = new DashboardSettings(httpPort, httpBind, tls.token(), mdns);
        PeerConfig.Log log = new PeerConfig.Log(logDir, showsElection, asksForReadings || showsReadingsByDefault(sensing));
        List<String> warnings = warnings(peerId, quorum, storage, sensing, channels);
        return new PeerConfig(peerId, protocol, network, sensing, storage, dashboard, channels, log, ownTls, warnings,
                raw.loaded(secretFiles(sensors)));
    }

    private List<File> secretFiles(List<SensorSpec> sensors) {
        Stream<String> tokens = sensors.stream().flatMap(spec -> spec.options().all().stream())
                .filter(option -> option.key() == OptionKey.TOKEN_FILE).map(SensorOption::value);
        return Stream.concat(Opt.SECRET_FILES.stream().filter(raw::isGiven).map(opt -> raw.value(opt).text()), tokens).map(File::new).toList();
    }

    private PeerConfig.Network network() throws UsageException {
        return new PeerConfig.Network(notBlank(Opt.BIND), number(Opt.PORT, 0, 65_535), number(Opt.BROADCAST_PORT, 1, 65_535),
                broadcastAddress());
    }

    /** No key is generated here, because each host would get another one, and form a group of its own. */
    private void requireKeyOnNetwork(PeerConfig.Sensing sensing) throws UsageException {
        boolean hasChosen = raw.isGiven(Opt.KEY_FILE) || tls.tls() != null;
        if (hasChosen || sensing.isOnlyMock() || Interfaces.isThisMachineOnly(notBlank(Opt.BIND))) {
            return;
        }
        throw new UsageException(raw.value(Opt.BIND).shown() + " needs a group key, or anybody on that network can join the group:"
                + " run 'peer key --output group.key' once, copy that file to every host, and add --key-file group.key."
                + " To stay in a group that has no key, as during an upgrade, add --key-file none (PEER_KEY_FILE=none)."
                + " A demo with only --sensor mock needs neither");
    }

    private PeerConfig.Storage storage() throws UsageException {
        return new PeerConfig.Storage(keeping(), keepFor(), archive(), dataDir());
    }

    private PeerConfig.Keeping keeping() throws UsageException {
        if (!raw.isGiven(Opt.KEEP_DATA)) {
            return PeerConfig.Keeping.IF_REAL;
        }
        return flag(Opt.KEEP_DATA) ? PeerConfig.Keeping.ALWAYS : PeerConfig.Keeping.NEVER;
    }

    private Duration heartbeatTimeout() throws UsageException {
        Duration timeout = positive(Opt.HEARTBEAT_TIMEOUT);
        if (timeout.compareTo(positive(Opt.HEARTBEAT_INTERVAL)) <= 0) {
            throw new UsageException(raw.value(Opt.HEARTBEAT_TIMEOUT).shown() + " must be longer than "
                    + raw.value(Opt.HEARTBEAT_INTERVAL).shown() + ", otherwise healthy peers would be considered failed");
        }
        return timeout;
    }

    private boolean showsReadingsByDefault(PeerConfig.Sensing sensing) {
        return !raw.isGiven(Opt.SHOW_READINGS) && sensing.hasMock() && Terminal.showsOutput();
    }

    private String peerId() throws UsageException {
        String given = raw.isGiven(Opt.PEER_ID) ? id(Opt.PEER_ID) : null;
        return tls.tls() != null ? tls.peerId(given, raw) : given != null ? given : madeUpId;
    }

    private boolean hasFixedId() {
        return raw.isGiven(Opt.PEER_ID) || tls.tls() != null;
    }

    private List<String> warnings(String peerId, int quorum, PeerConfig.Storage storage, PeerConfig.Sensing sensing,
            NotifySettings channels) throws UsageException {
        List<String> warnings = new ArrayList<>();
        if (quorum > 1 && !storage.keeping().keeps(sensing)) {
            warnings.add("--quorum " + quorum + " without --keep-data: a peer loses its data when it restarts, and written"
                    + " rows can change once 2 x " + quorum + " - (number of peers) peers have lost theirs;"
                    + " add --keep-data and a fixed --peer-id");
        }
        if (storage.keepData() && !hasFixedId()) {
            warnings.add("--keep-data without --peer-id: the next start finds this data only if no other peer without an id"
                    + " takes it first; add a fixed --peer-id");
        }
        Duration keepFor = storage.keepFor();
        if (keepFor != null && keepFor.compareTo(Duration.ofDays(1)) < 0) {
            warnings.add(raw.value(Opt.KEEP_FOR).shown() + ": all peers drop readings that are older than " + keepFor.toSeconds()
                    + " seconds");
        }
        if (optionThatRulesOutMock() != null) {
            warnings.add(optionThatRulesOutMock() + " without --sensor: this peer measures nothing, and records what the others measure;"
                    + " say what to measure, such as --sensor iio, or --sensor none if this is meant (--sensor mock makes readings up)");
        }
        if (!flag(Opt.FSYNC)) {
            warnings.add(raw.value(Opt.FSYNC).shown() + " is ignored: a peer always flushes readings to disk before it acknowledges them");
        }
        warnings.addAll(tls.warnings());
        channels.destinations().stream().map(channel -> channel.sender().advice()).filter(advice -> !advice.isEmpty()).distinct()
                .forEach(warnings::add);
        warnings.addAll(PeerDirectories.misplaced(storage.dataDir().resolve(peerId)));
        for (String name : raw.unknownVariables()) {
            warnings.add("environment variable " + name + " is not a known option and is ignored");
        }
        return warnings;
    }

    private String id(Opt opt) throws UsageException {
        Value value = raw.value(opt);
        try {
            return SensorIds.check(opt == Opt.GROUP ? "group name" : "peer id", value.text());
        } catch (IllegalArgumentException e) {
            throw new UsageException(value.shown() + ": " + e.getMessage());
        }
    }

    private int number(Opt opt, int least, int most) throws UsageException {
        Value value = raw.value(opt);
        // Nine digits always fit into an int.
        if (value.text().matches("\\d{1,9}")) {
            int n = Integer.parseInt(value.text());
            if (n >= least && n <= most) {
                return n;
            }
        }
        throw new UsageException(value.shown() + " must be a whole number from " + least + " to " + most);
    }

    private int httpPort() throws UsageException {
        String text = raw.value(Opt.HTTP_PORT).text();
        if (text.equals("off")) {
            return DashboardSettings.OFF;
        }
        try {
            return number(Opt.HTTP_PORT, 0, 65_535);
        } catch (UsageException e) {
            throw new UsageException(e.getMessage() + ", or off");
        }
    }

    private boolean flag(Opt opt) throws UsageException {
        return flag(raw, opt);
    }

    static boolean flag(RawOptions raw, Opt opt) throws UsageException {
        Value value = raw.value(opt);
        if (value.text().equalsIgnoreCase("true") || value.text().equalsIgnoreCase("false")) {
            return value.text().equalsIgnoreCase("true");
        }
        throw new UsageException(value.shown() + " must be true or false");
    }

    private Duration positive(Opt opt) throws UsageException {
        Duration duration = duration(opt);
        if (duration.toMillis() < 1) {
            throw new UsageException(raw.value(opt).shown() + " must be at least 1ms");
        }
        return duration;
    }

    private Duration duration(Opt opt) throws UsageException {
        return duration(opt, Duration.ofDays(366));
    }

    private Duration duration(Opt opt, Duration longest) throws UsageException {
        Value value = raw.value(opt);
        try {
            return DurationText.parse(value.text(), longest);
        } catch (IllegalArgumentException e) {
            throw new UsageException(value.shown() + " " + e.getMessage());
        }
    }

    private Duration keepFor() throws UsageException {
        if (raw.value(Opt.KEEP_FOR) == null) {
            return null;
        }
        Duration keepFor = duration(Opt.KEEP_FOR, LONGEST_KEPT);
        if (keepFor.toMillis() < 1) {
            throw new UsageException(raw.value(Opt.KEEP_FOR).shown() + " would keep nothing: leave it out to keep readings forever");
        }
        boolean mayBeASlip = raw.value(Opt.KEEP_FOR).text().matches("[\\d.]+ ?m? ?");
        if (mayBeASlip && keepFor.toDays() == 0) {
            throw new UsageException(raw.value(Opt.KEEP_FOR).shown() + " means " + DurationText.words(keepFor.toMillis())
                    + ", and would delete all older readings: write days as in 400d, or a short time as in 12min or 400s");
        }
        return keepFor;
    }

    private Path archive() throws UsageException {
        if (raw.value(Opt.ARCHIVE) == null) {
            return null;
        }
        if (raw.value(Opt.KEEP_FOR) == null) {
            throw new UsageException(raw.value(Opt.ARCHIVE).shown() + " needs --keep-for: without it no reading ever expires");
        }
        return path(Opt.ARCHIVE);
    }

    private String notBlank(Opt opt) throws UsageException {
        Value value = raw.value(opt);
        if (value.text().isBlank() || value.text().chars().anyMatch(Character::isISOControl)) {
            throw new UsageException(opt.flag + " is empty: give it a value or leave it out");
        }
        return value.text();
    }

    private Path path(Opt opt) throws UsageException {
        return PathText.of(raw.value(opt).shown(), notBlank(opt));
    }

    /** The peer would begin an empty record inside the directory of the one that the user means. */
    private Path dataDir() throws UsageException {
        Path directory = path(Opt.DATA_DIR);
        if (PeerDirectories.isOfPeer(directory)) {
            throw new UsageException(raw.value(Opt.DATA_DIR).shown()
                    + " is the directory of one peer: give its parent, which has a subdirectory for each peer");
        }
        return directory;
    }

    /** These characters have a meaning in the name pattern of the packed log files. */
    private Path logDir() throws UsageException {
        Value value = raw.value(Opt.LOG_DIR);
        String text = value.text();
        if (text.contains("%") || text.contains("${") || !text.equals(text.strip())
                || File.separatorChar == '/' && text.contains("\\")) {
            throw new UsageException(value.shown()
                    + " must be a directory without %, ${ or \\ in its name, and without leading or trailing spaces");
        }
        return path(Opt.LOG_DIR);
    }

    private String broadcastAddress() throws UsageException {
        Value value = raw.value(Opt.BROADCAST_ADDRESS);
        if (value == null) {
            return null;
        }
        if (!IPV4.matcher(value.text()).matches()) {
            throw new UsageException(value.shown() + " must be an IPv4 address such as 192.168.1.255");
        }
        if (value.text().equals("255.255.255.255")) {
            throw new UsageException(value.shown() + " broadcasts on one interface only, often the wrong one: give the"
                    + " broadcast address of the subnet, such as 192.168.1.255, or leave it out to derive it from --bind");
        }
        return value.text();
    }

    private List<Settings.Seed> seeds() throws UsageException {
        List<Settings.Seed> seeds = new ArrayList<>();
        for (Value value : raw.values(Opt.SEED)) {
            String text = value.text();
            int colon = text.lastIndexOf(':');
            String host = colon < 0 ? "" : text.substring(0, colon);
            boolean bracketed = host.startsWith("[") && host.endsWith("]");
            if (bracketed) {
                host = host.substring(1, host.length() - 1);
            }
            String port = text.substring(colon + 1);
            if (host.isBlank() || !bracketed && host.indexOf(':') >= 0 || !port.matches("\\d{1,5}")
                    || Integer.parseInt(port) < 1 || Integer.parseInt(port) > 65_535) {
                throw new UsageException(value.shown() + " must be HOST:PORT with a port from 1 to 65535");
            }
            seeds.add(new Settings.Seed(host, Integer.parseInt(port)));
        }
        return seeds;
    }

    /** Made-up readings must not get into a record that is kept, or into that of other machines, because an option was forgotten. */
    private String optionThatRulesOutMock() throws UsageException {
        return raw.isGiven(Opt.SENSOR) ? null : flag(Opt.KEEP_DATA) ? Opt.KEEP_DATA.flag
                : Interfaces.isThisMachineOnly(notBlank(Opt.BIND)) ? null : raw.value(Opt.BIND).shown();
    }

    private List<SensorSpec> sensors(String peerId) throws UsageException {
        List<Value> values = optionThatRulesOutMock() == null ? raw.values(Opt.SENSOR) : List.of(NO_SENSOR);
        for (Value value : values) {
            PathText.checkLetters(value.shown(), value.text()); // a command would not find its files
        }
        List<SensorSpec> sensors;
        try {
            sensors = SensorSpec.parseAll(values.stream().map(Value::text).toList(), peerId);
        } catch (IllegalArgumentException e) {
            String shown = String.join(" ", values.stream().map(Value::shown).distinct().toList());
            throw new UsageException(shown + ": " + e.getMessage());
        }
        for (Value value : raw.values(Opt.SENSOR_OPTION)) {
            try {
                sensors = SensorSpec.withOption(sensors, value.text());
            } catch (IllegalArgumentException e) {
                throw new UsageException(value.shown() + ": " + e.getMessage());
            }
        }
        try {
            if (sensors.stream().anyMatch(ListenSettings::isListener)) {
                ListenSettings.of(sensors, Interfaces.isThisMachineOnly(notBlank(Opt.BIND)));
            }
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage());
        }
        return sensors;
    }

    /** Each value alone first, so that the message names the wrong one. */
    private NotifySettings notifySettings() throws UsageException {
        Duration interval = positive(Opt.PING_INTERVAL);
        Value ping = raw.value(Opt.PING);
        String shown = Opt.NOTIFY.flag;
        try {
            for (Value value : raw.values(Opt.NOTIFY)) {
                shown = value.shown();
                PathText.checkLetters(shown, value.text());
                for (NotifySettings.Destination each : NotifySettings.parse(List.of(value.text()), null, interval).destinations()) {
                    if (!each.sender().refusal().isEmpty()) {
                        throw new UsageException(shown + ": " + each.sender().refusal());
                    }
                }
            }
            if (ping != null) {
                shown = ping.shown();
                NotifySettings.parse(List.of(), ping.text(), interval);
            }
            shown = Opt.NOTIFY.flag;
            return NotifySettings.parse(raw.values(Opt.NOTIFY).stream().map(Value::text).toList(), ping == null ? null : ping.text(),
                    interval);
        } catch (IllegalArgumentException e) {
            throw new UsageException(shown + ": " + e.getMessage());
        }
    }

    private Priority priority() throws UsageException {
        Value value = raw.value(Opt.PRIORITY);
        Priority rule = Priority.named(value.text());
        if (rule == null) {
            throw new UsageException(value.shown() + " must be one of "
                    + String.join(", ", Priority.RULES.stream().map(Priority::name).toList()));
        }
        return rule;
    }
}
