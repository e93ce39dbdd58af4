package sensornet.sensor.shared.threads;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.BoundedMap;
import sensornet.feed.Arrival;
import sensornet.feed.CommittedReading;
import sensornet.feed.Follower;
import sensornet.model.payload.Payload;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.Roster;
import sensornet.sensor.shared.Declaration;
import sensornet.sensor.shared.MessageKey;
import sensornet.sensor.shared.PostedCopies;
import sensornet.sensor.shared.SeenRow;
import sensornet.sensor.shared.SharingReport;
import sensornet.sensor.source.PolledSource;
import sensornet.sensor.source.Reception;
import sensornet.sensor.source.SensorSource;
import sensornet.sensor.source.SourceSetup;
import sensornet.sensor.source.SourceSharing;

/** Connects the peer's {@code shared=true} sources to the replicated log and the logbook. Thread-safe. */
public final class PeerSharing implements SourceSharing, Follower, Logbook.Listener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerSharing.class);
    private static final long FLUSH_MS = 500;
    private static final int MAX_CHECKSUMS = 1_000;

    private final String self;
    private final Logbook logbook;
    private final Pattern defaultId;
    private final SharingPublisher publisher;
    private final List<SharedReceiver> receivers = new CopyOnWriteArrayList<>();
    private final List<SharedPoller> pollers = new CopyOnWriteArrayList<>();
    private final PostedCopies posted;
    private volatile boolean listens;
    /** The cached checksums of sensor options, by source and sensor. Guarded by the map's own monitor. */
    private final Map<String, String> checksums = BoundedMap.of(MAX_CHECKSUMS);
    /** The declarations of the current view's members, by host. */
    private volatile Map<String, Declaration> declarations = Map.of();
    private volatile int hearingHosts;
    /** A shared sensor whose id comes from this peer's id, or null. */
    private volatile String namedAfterHost;
    /** Whether the feed has caught up. Until then, it delivers rows from before this peer started. */
    private volatile boolean isLive;

    public PeerSharing(String self, Logbook logbook) {
        this.self = self;
        this.logbook = logbook;
        defaultId = Pattern.compile(Pattern.quote(self) + "(-\\d+)?");
        publisher = new SharingPublisher(self, logbook);
        posted = new PostedCopies(self);
    }

    /** Returns the time on the monotonic clock, in milliseconds. */
    public static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public SensorSource share(SourceSetup setup, SensorSource source) {
        if (source instanceof PolledSource polled) {
            SharedPoller poller = new SharedPoller(self, setup, polled.poll(), this);
            pollers.add(poller);
            return poller;
        }
        SharedReceiver receiver = new SharedReceiver(self, setup, source, this);
        receivers.add(receiver);
        return receiver;
    }

    /** Notes that this host has a shared {@code listen:} source. Its sensors are not declared, as an idle port may be a spare. */
    public void listen() {
        listens = true;
    }

    /** See {@link PostedCopies#holdMs}. */
    public long holdMs() {
        return posted.holdMs();
    }

    /**
     * Returns whether a posted reading can be dropped because another host's equal row is committed. Each row cancels at most one reading;
     * see {@link PostedCopies#tryToCancel}.
     *
     * @param arrived when the request arrived, on the clock of {@link #now}
     * @param dedup the sensor's {@code dedup} period, or null if it has none
     */
    public boolean tryToCancel(byte[] payload, long arrived, Duration dedup) {
        List<String> fields = SharedReceiver.fields(new String(payload, StandardCharsets.ISO_8859_1));
        String time = fields.get(Payload.TIME);
        return posted.tryToCancel(new SeenRow(self, fields.get(Payload.SENSOR), time, Instant.parse(time).toEpochMilli()),
                SharedReceiver.key(fields), arrived, dedup == null ? 0 : dedup.toMillis());
    }

    /** Starts coordinating with the other hosts. Call this after all sources have been created. */
    public void start() {
        publisher.start(listens || !receivers.isEmpty(), !pollers.isEmpty());
        logbook.addListener(this);
        rank();
    }

    @Override
    public void onEvent(LogbookEvent event) {
        if (event.kind().equals(Declaration.KIND)) {
            rank();
        }
    }

    @Override
    public void onRoster(Roster roster) {
        rank();
    }

    /** Ranks only the members that have shared sources. If all were ranked, the last of 30 would hold readings for half a minute. */
    private synchronized void rank() {
        Roster roster = logbook.roster();
        Map<String, Declaration> members = declared(host -> roster.members().contains(host));
        declarations = members;
        List<String> hearing = roster.members().stream().filter(host -> members.getOrDefault(host, Declaration.NONE).hears()).toList();
        List<String> polling = roster.members().stream().filter(host -> members.getOrDefault(host, Declaration.NONE).polls()).toList();
        hearingHosts = hearing.size();
        receivers.forEach(receiver -> receiver.receivers(hearing));
        posted.receivers(hearing);
        List<String> polledByAny = members.values().stream().flatMap(PeerSharing::polledSensors).toList();
        Set<String> polledHere = polledSensors(members.getOrDefault(self, Declaration.NONE)).collect(Collectors.toSet());
        for (SharedPoller poller : pollers) {
            poller.expect(polledByAny, polledHere);
            poller.pollers(polling, roster.caughtUp());
        }
        publisher.review();
    }

    private static Stream<String> polledSensors(Declaration declaration) {
        return declaration.claims().stream().filter(Declaration.Claim::polled).map(Declaration.Claim::sensor);
    }

    private Map<String, Declaration> declared(Predicate<String> hosts) {
        Map<String, Declaration> all = new HashMap<>();
        logbook.all(Declaration.KIND).stream().filter(event -> hosts.test(event.key()))
                .forEach(event -> all.put(event.key(), Declaration.of(event.fields())));
        return all;
    }

    /** Ignores whether {@code arrival} marks the row as current: that assumes one clock per sensor, but each host has its own. */
    @Override
    public void reading(CommittedReading reading, Arrival arrival) {
        boolean sharesSensors = !receivers.isEmpty() || !pollers.isEmpty() || listens;
        if (!sharesSensors || !isLive || arrival.kind() == Arrival.Kind.IMPORTED) {
            return;
        }
        long now = now();
        SeenRow row = new SeenRow(reading.host(), reading.sensor(), reading.timestamp(), reading.millis());
        pollers.forEach(poller -> poller.committed(row, now));
        if (listens) {
            posted.committed(row, key(reading), now);
        }
        if (!receivers.isEmpty() && (declarations.getOrDefault(row.host(), Declaration.NONE).hears() || publisher.knows(row.sensor()))) {
            MessageKey key = key(reading);
            boolean justNow = false;
            for (SharedReceiver receiver : receivers) {
                justNow |= receiver.committed(row, key, now);
            }
            if (justNow) {
                publisher.change(claims -> claims.heardElsewhere(row.sensor(), hearingHosts, now));
            }
        }
    }

    private static MessageKey key(CommittedReading reading) {
        Map<String, String> values = new HashMap<>();
        reading.values().forEach(value -> values.put(value.quantity(), value.digits()));
        return MessageKey.of(reading.sensor(), Reception.measured(values));
    }

    /** Does nothing: rewound rows are committed again after the merge, so the readings that they cancelled are not lost. */
    @Override
    public void rewoundTo(long sequence) {
    }

    @Override
    public void expiredUpTo(long sequence) {
    }

    @Override
    public void caughtUp() {
        isLive = true;
    }

    void heard(SourceSetup source, String sensor) {
        String options = checksum(source, sensor);
        publisher.change(claims -> claims.heard(source.sensor(), sensor, options, now()));
        checkId(source, sensor);
    }

    void polled(SourceSetup source, List<String> sensors, boolean isDown) {
        Map<String, String> options = new HashMap<>();
        sensors.forEach(sensor -> options.put(sensor, checksum(source, sensor)));
        publisher.change(claims -> claims.polled(source.sensor(), options, isDown ? Declaration.State.DOWN : Declaration.State.OK));
        if (!isDown) {
            sensors.forEach(sensor -> checkId(source, sensor));
        }
    }

    private String checksum(SourceSetup source, String sensor) {
        synchronized (checksums) {
            return checksums.computeIfAbsent(source.sensor() + '|' + sensor, key -> source.options().checksum(sensor, source.sensor()));
        }
    }

    /**
     * Warns once if a shared sensor is named after this peer. This cannot be checked at startup, because only the source's output shows
     * whether it names its own sensors.
     */
    private void checkId(SourceSetup source, String sensor) {
        if (namedAfterHost == null && (sensor.equals(source.sensor()) || sensor.startsWith(source.sensor() + '-'))
                && defaultId.matcher(source.sensor()).matches()) {
            namedAfterHost = sensor;
            LOG.warn("Shared sensor {}", idAdvice(sensor));
        }
    }

    private static String idAdvice(String sensor) {
        return sensor + " is named after this peer, so each host records it under another id. Give the source the same id on all hosts:"
                + " --sensor ID=SOURCE";
    }

    boolean isPolledElsewhere(String sensor) {
        return declarations.entrySet().stream().anyMatch(host -> !host.getKey().equals(self) && host.getValue().gets(sensor));
    }

    /** Returns which hosts receive each shared sensor, with the warnings that this peer should show. */
    public SharingReport report(Predicate<String> retired, Predicate<String> hidden, UnaryOperator<String> names) {
        List<String> members = logbook.roster().members();
        SharingReport all = SharingReport.of(declared(host -> members.contains(host) || !retired.test(host)), members, hidden, names);
        String own = namedAfterHost;
        boolean isAlone = all.sensors().stream().anyMatch(s -> s.id().equals(own) && s.hosts().size() + s.lost().size() == 1);
        return isAlone ? all.withWarning("shared sensor " + idAdvice(own)) : all;
    }

    /** The ids whose silence on this host suggests that its Bluetooth adapter hangs. */
    public List<String> unheardThermometers() {
        return publisher.unheardThermometers();
    }

    /** Submits all held readings at shutdown. Call this while the outbox still accepts readings. */
    public void flush() {
        for (SharedReceiver receiver : receivers) {
            if (!receiver.flush(FLUSH_MS)) {
                LOG.warn("The group takes no more readings: those that a shared source still holds are recorded only if another host"
                        + " heard them");
            }
        }
    }

    @Override
    public void close() {
        publisher.close();
    }
}
