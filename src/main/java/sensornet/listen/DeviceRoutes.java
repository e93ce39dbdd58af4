package sensornet.listen;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Counters;
import sensornet.base.RateLimitedLog;
import sensornet.json.JsonWriter;
import sensornet.payload.Numbers;
import sensornet.sensor.source.SensorIds;
import sensornet.sensor.source.Texts;
import sensornet.sensor.text.LineText;

/** Decides what a request means, whether its sender may add readings, and what the answer is. Any thread. */
final class DeviceRoutes {
    /** The body of a request, which is read only if it is wanted. */
    interface BodySource {
        /** @param ifLarge thrown as soon as the body turns out to be large; null if it may be */
        byte[] read(Rejection ifLarge) throws IOException;
    }

    private record Refused(String line, long nanos) {
    }

    private static final Duration TROUBLE_LASTS = Duration.ofHours(1);
    private static final Logger LOG = LoggerFactory.getLogger(DeviceRoutes.class);
    private static final String IN = "/in/";
    private static final Set<String> INFLUX_WRITES = Set.of("/write", "/api/v2/write");
    /** The paths without an id. The last three are preset in weather stations. */
    private static final Set<String> UNNAMED = Set.of("", "/in", "/data/report", "/weatherstation/updateweatherstation.php",
            "/weatherstation/updateweatherstation.asp");
    private static final Set<String> IDS = Set.of("id", "sensor", "sensor_id", "name", "device");
    private static final Pattern DAY = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");
    private static final Map<String, TimeUnit> PRECISIONS = Map.of("n", TimeUnit.NANOSECONDS, "ns", TimeUnit.NANOSECONDS,
            "u", TimeUnit.MICROSECONDS, "us", TimeUnit.MICROSECONDS, "ms", TimeUnit.MILLISECONDS, "s", TimeUnit.SECONDS,
            "m", TimeUnit.MINUTES, "h", TimeUnit.HOURS);

    private final ListenSettings settings;
    private final UploadParser parser;
    private final UploadQueue queue;
    private final Duration patience;
    private final Counters counters;
    private final RateLimitedLog log = new RateLimitedLog(LOG, 3, Duration.ofMinutes(10));
    private volatile boolean hasRecorded;
    private volatile Refused refused;

    /** @param patience how long the group may take */
    DeviceRoutes(ListenSettings settings, UploadParser parser, UploadQueue queue, Duration patience, Counters counters) {
        this.settings = settings;
        this.parser = parser;
        this.queue = queue;
        this.patience = patience;
        this.counters = counters;
    }

    /** @throws Rejection instead of any answer that is no success */
    DeviceAnswer answer(RequestHead head, BodySource body) throws IOException {
        String path = head.path();
        if (INFLUX_WRITES.contains(path)) {
            return write(head, body);
        }
        if (path.startsWith(IN) || UNNAMED.contains(path)) {
            return in(head, path.startsWith(IN) ? path.substring(IN.length()) : null, body);
        }
        // What clients of InfluxDB ask before they write. It tells nothing about the group, so it needs no token.
        DeviceAnswer answer = switch (path) {
            case "/ping" -> FormFields.parse(head.query()).getOrDefault("verbose", "false").matches("|0|false") ? DeviceAnswer.NO_CONTENT
                    : DeviceAnswer.json(200, "{\"version\":\"1.8-sensornet\"}");
            case "/health" -> DeviceAnswer.json(200, "{\"name\":\"sensornet\",\"message\":\"ready for writes\",\"status\":\"pass\"}");
            case "/ready" -> DeviceAnswer.json(200, "{\"status\":\"ready\"}");
            case "/query" -> DeviceAnswer.json(200, "{\"results\":[{\"statement_id\":0}]}");
            default -> throw new Rejection(404, "this port only takes readings: send them to /in/SENSOR, or as for InfluxDB to /write");
        };
        body.read(new Rejection(413, path + " takes no large body"));
        return answer;
    }

    private DeviceAnswer write(RequestHead head, BodySource body) throws IOException {
        Map<String, String> query = FormFields.parse(head.query());
        if (!isAllowed(head, query) && !settings.token().isValue(query.getOrDefault("p", ""))) {
            throw unauthorized();
        }
        checkMethod(head, false);
        if (!head.hasLength()) {
            throw new Rejection(411, "a body needs the header Content-Length");
        }
        String precision = query.getOrDefault("precision", "");
        if (!precision.isEmpty() && !PRECISIONS.containsKey(precision)) {
            throw new Rejection(400, "precision " + Texts.shown(precision) + " must be ns, us, ms, s, m or h");
        }
        byte[] lines = body.read(null);
        Upload upload = record(() -> parser.influx(lines, PRECISIONS.get(precision)));
        if (upload.partial() != null) {
            throw new Rejection(400, upload.partial());
        }
        return DeviceAnswer.NO_CONTENT;
    }

    /** @param sensor null if the path names none */
    private DeviceAnswer in(RequestHead head, String sensor, BodySource source) throws IOException {
        Map<String, String> fields = FormFields.parse(head.query());
        boolean isAllowed = isAllowed(head, fields);
        byte[] body = source.read(isAllowed ? null : unauthorized()); // a form may hold the token
        String start = body.length <= FormFields.MAX_LENGTH ? LineText.ofAll(body) : "";
        boolean isForm = body.length <= FormFields.MAX_LENGTH && (start.isBlank() || FormFields.isForm(start));
        if (isForm) {
            fields = FormFields.parse(head.query() + '&' + start.strip());
        }
        if (!isAllowed && !settings.token().isAmong(fields)) {
            throw unauthorized();
        }
        checkMethod(head, true);
        checkId(sensor);
        if (head.header("content-type").startsWith("multipart/")) {
            throw new Rejection(415, "a multipart form is not read: send its content as the body (curl --data-binary @FILE)");
        }
        if (isForm && WeatherUpload.is(fields)) {
            WeatherUpload station = new WeatherUpload(sensor, settings.sensor(), fields);
            record(() -> parser.station(station));
            return DeviceAnswer.text(200, "success"); // the word that Wunderground's clients look for
        }
        Map<String, String> values = fields;
        values.keySet().removeIf(name -> DeviceToken.isParameter(name) || name.equals("_"));
        if (!isForm) {
            values.forEach((name, value) -> checkBesideBody(name, value, sensor));
        }
        Upload upload = record(() -> isForm ? parser.values(sensor, values) : parser.text(sensor, body));
        return DeviceAnswer.text(200, "ok" + (upload.remark() == null ? "" : ", but " + upload.remark()));
    }

    /** A parameter beside JSON or lines is not read, so it must be nothing that belongs to the reading. */
    private static void checkBesideBody(String name, String value, String sensor) {
        if (Numbers.isNumber(value) || DAY.matcher(value).lookingAt()) {
            throw new Rejection(400, "both the URL and the body have values: send them in one place");
        }
        if (sensor == null && IDS.contains(name.toLowerCase(Locale.ROOT))) {
            throw new Rejection(400, "the parameter " + name + " does not name the sensor of a body: send it to /in/SENSOR");
        }
    }

    private static void checkId(String sensor) {
        try {
            if (sensor != null) {
                SensorIds.check("sensor id", sensor);
            }
        } catch (IllegalArgumentException e) {
            throw new Rejection(400, e.getMessage());
        }
    }

    private static void checkMethod(RequestHead head, boolean takesGet) {
        if (!List.of("POST", "PUT").contains(head.method()) && !(takesGet && head.method().equals("GET"))) {
            throw new Rejection(405, head.method() + " adds no readings here: use POST");
        }
    }

    private boolean isAllowed(RequestHead head, Map<String, String> query) {
        DeviceToken token = settings.token();
        if (token != null) {
            return token.isInHeader(head.header("authorization")) || token.isAmong(query);
        }
        // Any web site can make a browser send a request to this machine. An address that was typed has the site "none".
        if (!head.header("origin").isEmpty() || !List.of("", "none").contains(head.header("sec-fetch-site"))) {
            throw new Rejection(403, "a web page may add readings only with a token: set one with --sensor-option token-file=FILE");
        }
        return true;
    }

    private static Rejection unauthorized() {
        return new Rejection(401, "the token is missing or wrong: send it as Authorization: Bearer TOKEN, as a password, or as ?token=");
    }

    private Upload record(Supplier<Upload> parse) {
        try {
            Upload upload = parse.get();
            // From now: a slow host must get through a large batch too.
            queue.record(upload, settings, System.nanoTime() + patience.toNanos());
            if (upload.size() > 0) {
                hasRecorded = true;
            }
            return upload;
        } catch (RuntimeException e) {
            parser.forgetRepeats();
            throw e;
        }
    }

    /**
     * Why the last request with content was refused, if this port has never recorded any; otherwise null. A port that gets no requests
     * is in order: it may be the spare one for devices that send to another host.
     *
     * @param now as {@link System#nanoTime}
     */
    String trouble(long now) {
        Refused last = refused;
        return hasRecorded || last == null || now - last.nanos() > TROUBLE_LASTS.toNanos() ? null : last.line();
    }

    /**
     * Counts and logs it, since few devices show an answer to anybody.
     *
     * @param head null if it could not be read
     */
    DeviceAnswer rejected(RequestHead head, Rejection why, String client) {
        String message = settings.masked(why.getMessage()); // only for the log: in an answer, a mask would confirm a guess
        counters.count("device_requests_" + why.status());
        String line = "a request of " + client + " got " + why.status() + ": " + message;
        log.warn(Integer.toString(why.status()), "Sensor " + settings.sensor() + ": " + line);
        if (head != null && why.status() != 404 && (head.hasBody() || !head.query().isEmpty())) {
            refused = new Refused(line, System.nanoTime());
        }
        if (head == null || !INFLUX_WRITES.contains(head.path())) {
            return DeviceAnswer.text(why.status(), why.getMessage());
        }
        String code = switch (why.status()) {
            case 401 -> "unauthorized";
            case 503 -> "unavailable";
            default -> "invalid";
        };
        return DeviceAnswer.json(why.status(), new JsonWriter().beginObject().member("error", why.getMessage()).member("code", code)
                .member("message", why.getMessage()).endObject().toString());
    }
}
