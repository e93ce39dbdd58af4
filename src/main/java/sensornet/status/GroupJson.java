package sensornet.status;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import sensornet.base.Internal;
import sensornet.catalog.Catalog;
import sensornet.feed.CommittedReading;
import sensornet.feed.RecordFeed;
import sensornet.feed.Replay;
import sensornet.group.ElectionStep;
import sensornet.json.JsonWriter;

/** Writes the details that only the dashboard's Hosts view needs. They are kept out of {@code /status}, which every view polls. */
@Internal
public final class GroupJson {
    private static final int NEWEST_READINGS = 10;

    private GroupJson() {
    }

    /** Returns the JSON of {@code /group}: the heartbeat settings, the end of the replicated log, and the last election. */
    public static String details(StatusSource status, RecordFeed feed, Catalog catalog) throws IOException {
        JsonWriter json = new JsonWriter().beginObject()
                .member("heartbeat_interval_seconds", status.settings().heartbeatIntervalMs() / 1000.0)
                .member("heartbeat_timeout_seconds", status.settings().heartbeatTimeoutMs() / 1000.0);
        json.name("readings").beginArray();
        newestReadings(feed).forEach(reading -> write(json, reading, catalog));
        json.endArray();
        write(json.name("election"), status.election());
        return json.endObject().toString();
    }

    /** Returns the JSON of {@code /group/readers}. */
    public static String readers(Map<String, String> hostBySensor) {
        JsonWriter json = new JsonWriter().beginObject();
        hostBySensor.forEach(json::member);
        return json.endObject().toString();
    }

    /** Reads the journal for each request, so that a merge cannot leave old sequence numbers behind. */
    private static List<CommittedReading> newestReadings(RecordFeed feed) throws IOException {
        long end = feed.delivered();
        List<CommittedReading> readings = new ArrayList<>();
        if (end == 0) {
            return readings;
        }
        try (Replay replay = feed.replayFrom(Math.max(1, end - NEWEST_READINGS + 1))) {
            // A read stops early where the journal continues in another file.
            for (int reads = 0; reads < NEWEST_READINGS && replay.next() <= end; reads++) {
                readings.addAll(replay.read(end, NEWEST_READINGS));
            }
        }
        return readings;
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
