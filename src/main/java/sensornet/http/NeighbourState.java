package sensornet.http;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import sensornet.base.json.JsonReader;
import sensornet.base.json.JsonWriter;
import sensornet.domain.health.SilentSensor;
import sensornet.monitor.status.StatusJson;

/**
 * What this peer's page shows of another peer. It comes from that peer's {@code /status}, or from a stranger who answers in its place:
 * everything is bounded.
 *
 * @param aheadSeconds of its clock, compared with the clock of this host
 * @param warnings what will be a trouble there if nobody does something
 * @param mock its sensors whose readings are made up
 * @param silent its sensors that have never given a value
 */
record NeighbourState(String phase, double uptime, long last, long committed, long delivered, String leader, String version,
                      double diskDays, long diskFree, long aheadSeconds, List<String> warnings, List<String> mock, List<SilentSensor> silent) {
    private static final int MOST_SENSORS = 20;
    private static final int MOST_TEXT = 200;

    /** @throws RuntimeException of several kinds: it is not the answer of a peer */
    static NeighbourState read(String json) {
        Map<?, ?> answer = (Map<?, ?>) JsonReader.read(json);
        Map<?, ?> peer = (Map<?, ?>) answer.get("peer");
        Map<?, ?> log = (Map<?, ?>) answer.get("log");
        Map<?, ?> view = (Map<?, ?>) answer.get("view");
        Map<?, ?> disk = answer.get("disk") instanceof Map<?, ?> d ? d : Map.of();
        return new NeighbourState(text(peer.get("phase")), ((Number) peer.get("uptime_seconds")).doubleValue(), (Long) log.get("last"),
                (Long) log.get("committed"), (Long) log.get("delivered"), view == null ? null : text(view.get("leader")),
                text(peer.get("version")), disk.get("days_left") instanceof Number n ? n.doubleValue() : Double.NaN,
                disk.get("free_bytes") instanceof Long n ? n : -1, peer.get("time") instanceof String time
                        ? Duration.between(Instant.now(), Instant.parse(time)).toSeconds() : 0,
                some(answer.get("warnings")).map(NeighbourState::text).toList(), some(answer.get("mock_sensors")).map(NeighbourState::text).toList(),
                some(answer.get("silent_sensors")).map(o -> (Map<?, ?>) o)
                        .map(s -> new SilentSensor(text(s.get("id")), text(s.get("source")), text(s.get("reason")),
                                Boolean.TRUE.equals(s.get("has_history")), Boolean.TRUE.equals(s.get("too_cold")))).toList());
    }

    private static java.util.stream.Stream<?> some(Object list) {
        return list instanceof List<?> l ? l.stream().limit(MOST_SENSORS) : java.util.stream.Stream.empty();
    }

    private static String text(Object value) {
        String text = (String) value;
        return text == null ? null : text.substring(0, Math.min(text.length(), MOST_TEXT));
    }

    void write(JsonWriter out) {
        out.member("phase", phase).member("uptime_seconds", uptime).member("last", last).member("committed", committed)
                .member("delivered", delivered).member("leader", leader).member("version", version).member("disk_days_left", diskDays)
                .member("disk_free_bytes", diskFree).member("clock_ahead_seconds", aheadSeconds).name("warnings").beginArray();
        warnings.forEach(out::value);
        out.endArray().name("mock_sensors").beginArray();
        mock.forEach(out::value);
        out.endArray().name("silent_sensors");
        StatusJson.silent(out, silent);
    }
}
