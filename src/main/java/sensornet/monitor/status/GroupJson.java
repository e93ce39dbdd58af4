package sensornet.monitor.status;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import sensornet.base.json.JsonWriter;
import sensornet.feed.CommittedReading;
import sensornet.feed.RecordFeed;
import sensornet.feed.Replay;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.query.SensorTable.Last;
import sensornet.replication.group.ElectionStep;

/** Writes the details that only the dashboard's Hosts view needs. They are kept out of {@code /status}, which every view polls. */
public final class GroupJson {
    private static final int NEWEST_READINGS = 10;
    /** Hosts are looked up only for this many sensors, those with the newest readings, to bound the work of a request. */
    private static final int MAX_SENSORS = 500;
    /** A gap of at least this many readings is skipped by seeking in the journal, instead of being read sequentially. */
    private static final int MAX_SCANNED = 200;

    private GroupJson() {
    }

    /** Returns the JSON of {@code /group}: the heartbeats, the end of the replicated log, and the last election. */
    public static String details(StatusSource status, RecordFeed feed, Catalog catalog) throws IOException {
        JsonWriter json = new JsonWriter().beginObject()
                .member("heartbeat_interval_seconds", status.settings().heartbeatIntervalMs() / 1000.0)
                .member("heartbeat_timeout_seconds", status.settings().heartbeatTimeoutMs() / 1000.0);
        json.name("heartbeats").beginArray();
        status.silences().forEach((peer, silence) -> json.beginObject().member("host", peer.id())
                .member("silent_seconds", silence.ms() / 1000.0).member("overdue", silence.isOverdue()).endObject());
        json.endArray();
        json.name("readings").beginArray();
        long end = feed.delivered();
        List<Long> newest = LongStream.rangeClosed(end - NEWEST_READINGS + 1, end).boxed().toList();
        lookUp(newest, feed).forEach(reading -> write(json, reading, catalog));
        json.endArray();
        write(json.name("election"), status.election());
        return json.endObject().toString();
    }

    /** Returns the JSON of {@code /group/readers}: the host that took each of these current values, by sensor id. */
    public static String readers(List<Last> current, RecordFeed feed) throws IOException {
        List<Long> sequences = current.stream().map(Last::sequence).sorted().skip(Math.max(0, current.size() - MAX_SENSORS)).toList();
        Map<String, String> hosts = new TreeMap<>();
        lookUp(sequences, feed).forEach(reading -> hosts.put(reading.sensor(), reading.host()));
        JsonWriter json = new JsonWriter().beginObject();
        hosts.forEach(json::member);
        return json.endObject().toString();
    }

    /**
     * Returns the readings with these ascending sequence numbers, as far as they still exist. It reads the journal, because the CSV
     * files do not name the host, and a copy in memory would have to follow each merge.
     */
    private static List<CommittedReading> lookUp(List<Long> sequences, RecordFeed feed) throws IOException {
        long end = feed.delivered();
        List<Long> wanted = sequences.stream().filter(sequence -> sequence >= 1 && sequence <= end).toList();
        List<CommittedReading> found = new ArrayList<>();
        if (wanted.isEmpty()) {
            return found;
        }
        try (Replay replay = feed.replayFrom(wanted.get(0))) {
            for (long sequence : wanted) {
                if (sequence - replay.next() >= MAX_SCANNED) {
                    replay.skipTo(sequence);
                }
                // A read stops early where the journal continues in another file.
                for (int reads = 0; reads < 2 && replay.next() <= sequence; reads++) {
                    replay.read(sequence, MAX_SCANNED).stream().filter(reading -> reading.sequence() == sequence).forEach(found::add);
                }
            }
        }
        return found;
    }

    private static void write(JsonWriter json, CommittedReading reading, Catalog catalog) {
        json.beginObject().member("sequence", reading.sequence()).member("host", reading.host())
                .member("sensor", reading.sensor()).member("name", catalog.name(reading.sensor()));
        json.name("values").beginObject();
        reading.values().forEach(value -> json.member(value.quantity(), value.number()));
        json.endObject().endObject();
    }

    private static void write(JsonWriter json, ElectionTrace.Election election) {
        if (election == null) {
            json.value((String) null);
            return;
        }
        json.beginObject().member("at", election.at().toString())
                .member("view", election.view().id().epoch()).member("winner", election.view().leader().id())
                .member("former_leader", election.formerLeader()).member("cause", election.cause())
                .member("omitted", election.omitted());
        json.name("members").beginArray();
        election.view().members().forEach(member -> json.value(member.id()));
        json.endArray().name("steps").beginArray();
        for (ElectionTrace.TimedStep timed : election.steps()) {
            ElectionStep step = timed.step();
            json.beginObject().member("ms", timed.ms()).member("from", step.from()).member("to", step.to())
                    .member("word", step.word()).member("meaning", step.meaning()).endObject();
        }
        json.endArray().endObject();
    }
}
