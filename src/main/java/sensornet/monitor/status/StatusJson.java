package sensornet.monitor.status;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import sensornet.base.json.JsonWriter;
import sensornet.domain.choice.ChosenTitle;
import sensornet.domain.choice.SensorOrigins;
import sensornet.domain.health.SharedSensor;
import sensornet.domain.health.SilentSensor;
import sensornet.feed.format.RowFormat;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.catalog.Derived;
import sensornet.monitor.query.SensorTable.Last;
import sensornet.replication.csvfile.SensorFile;

/** Writes a {@link Snapshot} as the JSON of {@code /status}. Times are ISO-8601 UTC, durations seconds. */
public final class StatusJson {
    private static final int MOST_MOCK = 100;

    private StatusJson() {
    }

    /** Writes the current status, with {@code hints}: what may or may not be as the owner wants it. */
    public static String write(StatusSource source, String http, String version, List<Last> sensors, int limit, Catalog catalog) {
        JsonWriter json = members(source.snapshot(), http, version, sensors, limit, catalog, source.shared());
        strings(json, "hints", source.hints());
        strings(json, "overdue", source.overdue());
        return json.endObject().toString();
    }

    private static JsonWriter members(Snapshot s, String http, String version, List<Last> sensors, int limit, Catalog catalog,
                                      List<SharedSensor> shared) {
        JsonWriter json = new JsonWriter().beginObject();
        json.name("peer").beginObject().member("id", s.self().id())
                .member("incarnation", Long.toHexString(s.self().identity().incarnation())).member("group", s.group())
                .member("address", s.self().address()).member("http", http).member("version", version)
                .member("pid", ProcessHandle.current().pid()).member("started", s.started().toString()).member("time", s.at().toString())
                .member("uptime_seconds", Duration.between(s.started(), s.at()).toMillis() / 1000.0)
                .member("phase", s.phase().name()).member("ready", s.notReady() == null)
                .member("not_ready", s.notReady()).member("fetching", s.fetching()).endObject();
        json.member("mock", !s.mock().isEmpty());
        strings(json, "mock_sensors", s.mock().stream().limit(MOST_MOCK).toList());
        json.name("silent_sensors");
        silent(json, s.silent().stream().filter(sensor -> !catalog.isHidden(sensor.id())).toList());
        SharedSensorsJson.write(json.name("shared_sensors"), shared);
        json.name("log").beginObject().member("first", s.first()).member("last", s.last()).member("durable", s.durable())
                .member("committed", s.committed()).member("delivered", s.delivered()).endObject();
        json.name("disk");
        disk(json, s.room());
        strings(json, "warnings", s.warnings());
        view(json, s);
        strings(json, "missing", List.copyOf(s.missing().keySet()));
        json.name("missing_since").beginObject();
        s.missing().forEach((id, since) -> json.member(id, since.toString()));
        json.endObject();
        json.name("rates").beginObject().member("delivered_per_second_10s", round(s.rate10()))
                .member("delivered_per_second_60s", round(s.rate60())).endObject();
        json.name("queues").beginObject().member("outbox_readings", s.load().outboxReadings())
                .member("outbox_bytes", s.load().outboxBytes()).member("window_bytes", s.load().windowBytes())
                .member("waiting_bytes", s.load().waitingBytes()).member("disk_operations", s.diskQueue()).endObject();
        json.member("elections", s.elections());
        json.name("last_election");
        event(json, s.lastElection());
        json.name("timeline").beginArray();
        s.timeline().forEach(e -> event(json, e));
        json.endArray();
        json.name("counters").beginObject();
        s.counters().forEach((name, n) -> json.member(name, n));
        json.endObject();
        if (sensors != null) {
            json.member("sensor_count", sensors.size()).name("sensors");
            sensors(json, sensors.subList(0, Math.min(limit, sensors.size())), s.at(), catalog, any -> { });
        }
        return json;
    }

    private static void strings(JsonWriter json, String name, List<String> all) {
        json.name(name).beginArray();
        all.forEach(json::value);
        json.endArray();
    }

    /** Writes an array of sensors that have never given a value. */
    public static void silent(JsonWriter json, List<SilentSensor> sensors) {
        json.beginArray();
        sensors.forEach(s -> json.beginObject().member("id", s.id()).member("source", s.source()).member("reason", s.reason())
                .member("has_history", s.hasHistory()).member("too_cold", s.isTooCold()).endObject());
        json.endArray();
    }

    private static void disk(JsonWriter json, DiskSpace.Room room) {
        if (room == null) {
            json.value((String) null);
        } else {
            json.beginObject().member("free_bytes", room.free()).member("size_bytes", room.size())
                    .member("growth_bytes_per_day", room.perDay() < 0 ? Double.NaN : room.perDay())
                    .member("days_left", Double.isFinite(room.daysLeft()) ? round(room.daysLeft()) : Double.NaN).endObject();
        }
    }

    private static double round(double rate) {
        return Math.round(rate * 10) / 10.0;
    }

    private static void view(JsonWriter json, Snapshot s) {
        json.name("view");
        if (s.view() == null) {
            json.value((String) null);
            return;
        }
        json.beginObject().member("id", s.view().id().epoch()).member("leader", s.view().leader().id())
                .member("in_force", s.active()).member("quorate", s.view().quorate()).member("quorum", s.quorum())
                .name("members").beginArray();
        for (int i = 0; i < s.view().members().size(); i++) {
            Member m = s.view().members().get(i);
            Identity id = m.identity();
            boolean self = id.equals(s.self().identity());
            json.beginObject().member("id", m.id()).member("address", m.address())
                    .member("role", id.equals(s.view().leader()) ? "leader" : "member").member("self", self);
            Long last = self ? Long.valueOf(s.last()) : s.load().acknowledged().get(id);
            if (last != null && (self || s.leading())) {
                json.member("last", last).member("lag", Math.max(0, s.last() - last));
            }
            json.member("link_bytes", s.linkBytes().get(i)).endObject();
        }
        json.endArray().endObject();
    }

    private static void event(JsonWriter json, Timeline.Event e) {
        if (e == null) {
            json.value((String) null);
        } else {
            json.beginObject().member("at", e.at().toString()).member("kind", e.kind()).member("text", e.text());
            if (e.view() > 0) {
                json.member("view", e.view()).member("election", e.election());
            }
            if (!e.formerLeader().isEmpty()) {
                json.member("former_leader", e.formerLeader());
            }
            if (!e.left().isEmpty()) {
                strings(json, "left", e.left());
            }
            json.endObject();
        }
    }

    /**
     * Writes an array of sensors. The quantities that only some sensors have are in the object {@code further}, and the names of
     * all that the sensor has at present in {@code quantities}.
     *
     * @param more writes further members of a sensor
     */
    public static void sensors(JsonWriter json, List<Last> sensors, Instant now, Catalog catalog, Consumer<Last> more) {
        Optional<SensorOrigins> origins = catalog.logbook().map(SensorOrigins::new);
        json.beginArray();
        for (Last l : sensors) {
            values(json.beginObject(), l, now);
            json.name("quantities").beginArray();
            l.forEach((name, value) -> {
                if (!value.isEmpty()) {
                    json.value(name);
                }
            });
            json.endArray().member("name", catalog.name(l.id())).member("hidden", catalog.isHidden(l.id()));
            strings(json, "ids", catalog.ids(l.id()));
            json.member("place", catalog.place(l.id()).orElse(null));
            origins.flatMap(known -> known.host(l.id())).ifPresent(host -> json.member("host", host));
            origins.flatMap(known -> known.probe(l.id())).ifPresent(probe -> json.member("probe", probe));
            origins.flatMap(known -> known.model(l.id())).ifPresent(model -> json.member("model", model));
            origins.ifPresent(known -> sources(json.name("sources"), l.id(), known, catalog));
            derived(json.name("derived"), l);
            more.accept(l);
            json.endObject();
        }
        json.endArray();
    }

    /** @param more writes further members of a probe */
    public static void probes(JsonWriter json, List<Last> probes, Instant now, Optional<SensorOrigins> origins, Consumer<Last> more) {
        json.beginArray();
        for (Last probe : probes) {
            values(json.beginObject(), probe, now);
            more.accept(probe);
            json.member("host", origins.flatMap(known -> known.host(probe.id())).orElse(null));
            origins.flatMap(known -> known.probe(probe.id())).ifPresent(serial -> json.member("probe", serial));
            derived(json.name("derived"), probe);
            json.endObject();
        }
        json.endArray();
    }

    private static void values(JsonWriter json, Last l, Instant now) {
        long at = SensorFile.millis(l.timestamp());
        Instant quiet = l.quietSince(now);
        json.member("id", l.id()).member("sequence", l.sequence()).member("timestamp", l.timestamp())
                .member("age_seconds", at == SensorFile.NO_TIME ? Double.NaN : (now.toEpochMilli() - at) / 1000.0)
                .member("quiet_since", quiet == null ? null : quiet.toString());
        l.forEach((name, value) -> {
            if (RowFormat.COLUMNS.contains(name)) {
                json.member(name, number(value));
            }
        });
        json.name("further").beginObject();
        l.forEach((name, value) -> {
            if (!RowFormat.COLUMNS.contains(name)) {
                json.member(name, number(value));
            }
        });
        json.endObject();
    }

    private static void sources(JsonWriter json, String id, SensorOrigins origins, Catalog catalog) {
        json.beginObject();
        for (String column : ChosenTitle.COLUMNS) {
            origins.field(id, column).ifPresent(field -> {
                json.name(column).beginObject().member("field", field);
                catalog.titles(id).stream().filter(title -> title.column().equals(column)).findAny()
                        .ifPresent(title -> strings(json.member("alias", title.name()), "rivals", title.rivals()));
                json.endObject();
            });
        }
        json.endObject();
    }

    private static void derived(JsonWriter json, Last last) {
        Map<String, String> values = new HashMap<>();
        last.forEach(values::put);
        json.beginObject();
        for (Derived derived : Derived.values()) {
            double value = derived.of(number(values.get(Derived.TEMPERATURE)), number(values.get(Derived.HUMIDITY)));
            if (!Double.isNaN(value) && !values.containsKey(derived.quantity())) {
                json.member(derived.quantity(), value);
            }
        }
        json.endObject();
    }

    /** NaN, which becomes null in JSON, if the text is not a number. */
    public static double number(String digits) {
        try {
            return digits.isEmpty() ? Double.NaN : Double.parseDouble(digits);
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }
}
