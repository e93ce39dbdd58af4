package sensornet.http;

import static sensornet.http.MetricsText.counter;
import static sensornet.http.MetricsText.gauge;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import sensornet.model.Member;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.query.SensorTable.Last;
import sensornet.monitor.status.DiskSpace;
import sensornet.monitor.status.Snapshot;
import sensornet.replication.group.Phase;
import sensornet.replication.store.disk.TimedDisk;

/** The numbers of a peer for {@link MetricsText}, in base units. They come from a snapshot. */
final class Metrics implements Supplier<List<MetricSnapshot>> {
    /** The counters that do not count losses. */
    private static final Set<String> LINK_EVENTS = Set.of("accepted", "link_up", "link_broke", "link_restored",
            "link_replaced", "link_killed");

    private final Supplier<Snapshot> snapshots;
    private final Supplier<List<Last>> sensors;
    private final TimedDisk disk;
    private final Supplier<Catalog> catalog;

    Metrics(Supplier<Snapshot> snapshots, Supplier<List<Last>> sensors, TimedDisk disk, Supplier<Catalog> catalog) {
        this.catalog = catalog;
        this.snapshots = snapshots;
        this.sensors = sensors;
        this.disk = disk;
    }

    @Override
    public List<MetricSnapshot> get() {
        Snapshot s = snapshots.get();
        List<Last> last = sensors.get();
        Catalog names = catalog.get();
        List<MetricSnapshot> all = new ArrayList<>();
        all.add(gauge("sensornet_first_sequence", "Sequence number of the first reading that is held.", s.first()));
        all.add(gauge("sensornet_log_sequence", "Highest sequence number in this peer's journal.", s.last()));
        all.add(gauge("sensornet_commit_sequence", "Highest sequence number that all members hold.", s.committed()));
        all.add(gauge("sensornet_delivered_sequence", "Highest sequence number in the CSV files.", s.delivered()));
        all.add(counter("sensornet_elections", "Elections this peer took part in.", s.elections()));
        all.add(gauge("sensornet_view_id", "Number of the view, 0 without one.", s.view() == null ? 0 : s.view().id().epoch()));
        all.add(gauge("sensornet_view_members", "Members of the view.", s.view() == null ? 0 : s.view().members().size()));
        all.add(gauge("sensornet_view_quorate", "1 if the view is in force and has its quorum.", s.notReady() == null ? 1 : 0));
        all.add(gauge("sensornet_peers_missing", "Peers that failed and have not come back.", s.missing().size()));
        all.add(each("sensornet_peer_missing", "1 for each peer that failed and has not come back.", "peer_id", s.missing().keySet()));
        all.add(role(s.phase()));
        all.add(lag(s));
        all.add(gauge("sensornet_outbox_readings", "Own readings that no journal has to keep yet.", s.load().outboxReadings()));
        all.add(gauge("sensornet_outbox_bytes", "Bytes of these readings.", s.load().outboxBytes()));
        all.add(gauge("sensornet_window_bytes", "Leader: bytes of ordered readings that not all members hold.", s.load().windowBytes()));
        all.add(gauge("sensornet_requests_waiting_bytes", "Leader: bytes of readings that wait to be ordered.", s.load().waitingBytes()));
        all.add(gauge("sensornet_disk_queue_operations", "Operations that wait for the disk.", s.diskQueue()));
        all.add(gauge("sensornet_warnings", "Troubles to come that /status describes.", s.warnings().size()));
        if (s.room() != null) {
            disk(all, s.room());
        }
        all.add(links(s));
        all.add(SummarySnapshot.builder().name("sensornet_fsync_seconds").help("Time to force data to the disk.").dataPoint(
                SummarySnapshot.SummaryDataPointSnapshot.builder().count(disk.forces()).sum(disk.forceNanos() / 1e9).build()).build());
        all.add(counted("sensornet_dropped", "Messages, datagrams and connections that were dropped or refused, by reason.",
                "reason", s, name -> !LINK_EVENTS.contains(name) && !name.equals(Snapshot.PAUSES)));
        all.add(counted("sensornet_link_events", "Events of connections between peers.", "event", s,
                LINK_EVENTS::contains));
        all.add(counter("sensornet_process_pauses", "Times the whole process stood still: suspended, or on an overloaded host.",
                s.counters().getOrDefault(Snapshot.PAUSES, 0L)));
        all.add(gauge("sensornet_start_time_seconds", "When the peer was started, since the epoch.",
                s.started().toEpochMilli() / 1e3));
        all.add(gauge("sensornet_time_seconds", "What the clock of this host says, since the epoch.", Instant.now().toEpochMilli() / 1e3));
        all.add(gauge("sensornet_sensors", "Sensors with readings.", last.size()));
        all.add(each("sensornet_sensor_silent", "1 for each sensor of this peer that has never given a value.", "sensor_id",
                s.silent().stream().map(sensor -> sensor.id()).filter(id -> !names.isHidden(id)).toList()));
        new SensorMetrics(last, names).addTo(all);
        return all;
    }

    private static void disk(List<MetricSnapshot> all, DiskSpace.Room room) {
        all.add(gauge("sensornet_disk_free_bytes", "Bytes that fit on the disk of the data directory.", room.free()));
        all.add(gauge("sensornet_disk_size_bytes", "Size of that disk.", room.size()));
        if (room.perDay() >= 0) {
            all.add(gauge("sensornet_disk_growth_bytes_per_day", "By how much this peer's files grow in a day.", room.perDay()));
            all.add(gauge("sensornet_disk_days_left", "Days until that disk is full; +Inf if never.", room.daysLeft()));
        }
    }

    private static CounterSnapshot counted(String name, String help, String label, Snapshot s, Predicate<String> which) {
        CounterSnapshot.Builder counter = CounterSnapshot.builder().name(name).help(help);
        s.counters().forEach((each, n) -> {
            if (which.test(each)) {
                counter.dataPoint(CounterDataPointSnapshot.builder().value(n).labels(Labels.of(label, each)).build());
            }
        });
        return counter.build();
    }

    private static GaugeSnapshot role(Phase phase) {
        GaugeSnapshot.Builder role = GaugeSnapshot.builder().name("sensornet_role").help("1 for the present role of the peer.");
        for (Phase each : Phase.values()) {
            role.dataPoint(GaugeDataPointSnapshot.builder().value(each == phase ? 1 : 0)
                    .labels(Labels.of("role", each.name().toLowerCase(java.util.Locale.ROOT))).build());
        }
        return role.build();
    }

    /** 1 for each name; no others have a value. */
    private static GaugeSnapshot each(String name, String help, String label, Collection<String> values) {
        GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(help);
        values.stream().distinct().forEach(value -> gauge.dataPoint(GaugeDataPointSnapshot.builder().value(1).labels(Labels.of(label, value)).build()));
        return gauge.build();
    }

    private static GaugeSnapshot lag(Snapshot s) {
        GaugeSnapshot.Builder lag = GaugeSnapshot.builder().name("sensornet_member_lag_readings")
                .help("Leader: readings that are missing in the member's journal.");
        if (s.leading()) {
            s.load().acknowledged().forEach((id, last) -> lag.dataPoint(GaugeDataPointSnapshot.builder()
                    .value(Math.max(0, s.last() - last)).labels(Labels.of("peer_id", id.id())).build()));
        }
        return lag.build();
    }

    private static GaugeSnapshot links(Snapshot s) {
        GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name("sensornet_link_queue_bytes")
                .help("Bytes that wait to be sent to that peer.");
        for (int i = 0; s.view() != null && i < s.view().members().size(); i++) {
            Member m = s.view().members().get(i);
            if (!m.identity().equals(s.self().identity())) {
                gauge.dataPoint(GaugeDataPointSnapshot.builder().value(s.linkBytes().get(i))
                        .labels(Labels.of("peer_id", m.id())).build());
            }
        }
        return gauge.build();
    }
}
