package sensornet.http;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import sensornet.monitor.alarm.notice.AlarmBoard;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.notify.delivery.ChannelHealth;

/** Adds the alarm gauges to {@code /metrics}. Every member reports the alarms of the whole group. */
final class AlarmMetrics {
    private AlarmMetrics() {
    }

    static Supplier<List<MetricSnapshot>> addedTo(Supplier<List<MetricSnapshot>> others, AlarmService alarms) {
        return () -> Stream.concat(others.get().stream(), of(alarms).stream()).toList();
    }

    private static List<MetricSnapshot> of(AlarmService alarms) {
        AlarmBoard board = alarms.board();
        List<ChannelHealth> channels = alarms.channels();
        long acknowledged = board.alarms().stream().filter(open -> open.acknowledgement() != null).count();
        GaugeSnapshot.Builder each = GaugeSnapshot.builder().name("sensornet_alarm").help("1 for each alarm that has not cleared.");
        board.alarms().stream().map(AlarmMetrics::labels).distinct()
                .forEach(labels -> each.dataPoint(GaugeDataPointSnapshot.builder().labels(labels).value(1).build()));
        long failing = channels.stream().filter(channel -> channel.broken() || !channel.problem().isEmpty()).count();
        long waiting = channels.stream().mapToLong(ChannelHealth::waiting).sum();
        return List.of(each.build(),
                MetricsText.gauge("sensornet_alarms_raised", "Alarms that nobody has acknowledged.", board.alarms().size() - acknowledged),
                MetricsText.gauge("sensornet_alarms_acknowledged", "Acknowledged alarms that have not cleared.", acknowledged),
                MetricsText.gauge("sensornet_alarm_rules", "Alarm rules of the group.", board.rules().size()),
                MetricsText.gauge("sensornet_channels_failing", "Channels whose last try failed, or that no running host has.", failing),
                MetricsText.gauge("sensornet_messages_waiting", "Messages that a channel has not got yet.", waiting));
    }

    private static Labels labels(AlarmBoard.Open open) {
        Alarm.Source source = open.alarm().source();
        return Labels.of("rule", source.rule(), "sensor_id", source.sensor(), "peer_id", source.host(),
                "state", open.acknowledgement() == null ? "raised" : "acknowledged");
    }
}
