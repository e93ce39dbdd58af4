package sensornet.client;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import sensornet.base.Internal;
import sensornet.internal.health.Finding;
import sensornet.internal.health.FindingList;
import sensornet.sensor.SourceProgress;

/**
 * Asks the first of some peers that answers. Every member knows what the group has decided, so one answer is enough.
 *
 * @param limitMs for each peer
 */
@Internal
public record PeerClient(HttpText http, List<String> pages, int limitMs) {
    private static final int MAX_BYTES = 32 << 20;
    private static final int MAX_STATUS_BYTES = 1 << 20;

    /** None of the peers runs a release with that route. */
    public static final class TooOld extends IOException {
        private static final long serialVersionUID = 1;

        TooOld() {
            super("the peers that answer run a release without this command: upgrade them");
        }
    }

    /** The question is wrong, so no other peer is asked. The message is the peer's line for the user. */
    public static final class Refused extends IOException {
        private static final long serialVersionUID = 1;

        Refused(HttpText.StatusException refusal) {
            super(refusal.reason(), refusal);
        }
    }

    public PeerClient(HttpText http, String page, int limitMs) {
        this(http, List.of(page), limitMs);
    }

    /** The answer as it came, for {@code --format json}. */
    public HttpText.Said get(String path) throws IOException {
        return get(path, MAX_BYTES);
    }

    private HttpText.Said get(String path, int maxBytes) throws IOException {
        IOException failure = new TooOld();
        for (String page : pages) {
            try {
                return new HttpText.Said(page, http.get(page, path, limitMs, maxBytes), null);
            } catch (IOException e) {
                if (e instanceof HttpText.StatusException refusal && refusal.status() == 400 && !refusal.reason().isEmpty()) {
                    throw new Refused(refusal);
                }
                failure = isUnknownRoute(e) ? failure : e;
            }
        }
        throw failure;
    }

    public <T> T get(String path, Function<Answer, T> reader) throws IOException {
        return Answer.read(get(path), reader);
    }

    public static boolean isUnknownRoute(IOException failure) {
        return failure instanceof HttpText.StatusException refusal && refusal.status() == 404;
    }

    /** Without sensors. */
    public PeerStatus status() throws IOException {
        return Answer.read(get("/status?brief", MAX_STATUS_BYTES), PeerStatus::read);
    }

    public AlarmStatus alarms() throws IOException {
        return get("/alarms", AlarmStatus::read);
    }

    public List<SensorStatus> sensors() throws IOException {
        return get("/sensors?limit=10000&hidden=true", answer -> answer.each("sensors", SensorStatus::read));
    }

    /** The sensor with that id or name, if there is one, and perhaps a few that are called alike. */
    public List<SensorStatus> sensorsLike(String word) throws IOException {
        String value = URLEncoder.encode(word, StandardCharsets.UTF_8);
        return get("/sensors?limit=50&hidden=true&match=" + value + "&first=" + value,
                answer -> answer.each("sensors", SensorStatus::read));
    }

    /** The first sensors by name, with their states and probes as far as the peer's release gives them. */
    public Map<String, SensorStatus> sensorsByName(int limit) throws IOException {
        return get("/sensors?limit=" + limit, answer -> answer.each("sensors", SensorStatus::read).stream()
                .collect(Collectors.toMap(SensorStatus::name, sensor -> sensor, (first, second) -> first)));
    }

    /** Those of the peer's own host. */
    public List<SourceProgress> sources() throws IOException {
        return get("/sources", answer -> answer.each("sources", each -> new SourceProgress(each.text("source"), each.text("sensor"),
                each.text("first"), each.is("stands_by"), each.text("trouble"))));
    }

    /** By how many seconds the clock of each other member is ahead of this peer's, as far as that is known. */
    public Map<String, Long> clocks() throws IOException {
        return get("/neighbours", answer -> answer.each("", other -> other).stream()
                .filter(other -> other.number("clock_ahead_seconds") != null).collect(Collectors.toMap(other -> other.text("id"),
                        other -> other.whole("clock_ahead_seconds"), (first, second) -> first, TreeMap::new)));
    }

    /** Reads the answer of {@link FindingList#PATH}. */
    public static FindingList findings(Answer answer) {
        return new FindingList(answer.require("findings").each("findings", each -> new Finding(each.text("kind"),
                Finding.Severity.of(each.text("severity")), each.text("subject"), each.text("text"), each.text("remedy"))
                .withCandidates(each.texts("candidates"))));
    }
}
