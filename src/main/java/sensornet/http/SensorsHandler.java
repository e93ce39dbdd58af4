package sensornet.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import sensornet.base.json.JsonWriter;
import sensornet.domain.choice.SensorOrigins;
import sensornet.domain.health.SilentSensor;
import sensornet.domain.series.MeaningJson;
import sensornet.feed.CommittedReading;
import sensornet.monitor.alarm.notice.PresentState;
import sensornet.monitor.alarm.notice.ProbeRole;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.catalog.Derived;
import sensornet.monitor.catalog.SensorProbes;
import sensornet.monitor.query.NaturalOrder;
import sensornet.monitor.query.SensorTable.Last;
import sensornet.monitor.status.StatusJson;

/**
 * {@code /sensors?match=TEXT&from=N&limit=N&sort=ORDER&first=ID&hidden}: the newest values of sensors whose id, name or place contains the text, and the
 * sensors of this peer that have never given a value. Those in {@code first} come first, in any order.
 */
final class SensorsHandler implements HttpHandler {
    private static final int LIMIT = 100;
    private static final int MOST = 10_000;
    /** What is sorted by, the lowest first. Sensors with the same number stay in the order of their names. */
    private static final Map<String, ToDoubleFunction<Last>> ORDERS = Map.of("name", l -> 0, "newest", l -> -l.pace().heard(),
            "oldest", l -> l.pace().heard(), "highest", l -> -value(l), "lowest", SensorsHandler::value, "place", l -> 0);

    private record Ranked(Last last, boolean isFirst, double rank, String place) {
    }

    private final Supplier<List<Last>> sensors;
    private final Supplier<List<SilentSensor>> silent;
    private final Supplier<Catalog> catalog;
    private final Supplier<Map<String, PresentState>> states;
    private final Supplier<Map<String, ProbeRole>> roles;

    /** @param sensors in the order of their ids */
    SensorsHandler(Supplier<List<Last>> sensors, Supplier<List<SilentSensor>> silent, Supplier<Catalog> catalog,
            Supplier<Map<String, PresentState>> states, Supplier<Map<String, ProbeRole>> roles) {
        this.roles = roles;
        this.states = states;
        this.catalog = catalog;
        this.sensors = sensors;
        this.silent = silent;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        Query query = new Query(exchange, "match", "from", "limit", "sort", "first", "hidden");
        long from = query.number("from", 0, 0);
        long limit = Math.min(MOST, query.number("limit", LIMIT, 0));
        String match = query.text("match", "").toLowerCase(Locale.ROOT);
        Set<String> first = Set.copyOf(query.all("first"));
        ToDoubleFunction<Last> order = ORDERS.get(query.text("sort", "name"));
        if (order == null) {
            throw query.refuse("sort", "one of name, newest, oldest, highest, lowest, place");
        }
        boolean byPlace = query.text("sort", "").equals("place");
        Catalog names = catalog.get();
        Predicate<String> matches = text -> text.toLowerCase(Locale.ROOT).contains(match);
        List<Last> all = sensors.get();
        SensorProbes probes = new SensorProbes(names, all, roles.get());
        List<Last> matching = names.listed(all, query.flag("hidden")).stream()
                .filter(l -> matches.test(names.name(l.id())) || names.ids(l.id()).stream().anyMatch(matches)
                        || names.place(l.id()).filter(matches).isPresent())
                .map(l -> new Ranked(l, first.contains(names.name(l.id())) || names.ids(l.id()).stream().anyMatch(first::contains),
                        probes.expected(l).stream().map(order::applyAsDouble).min(Double::compare).orElseThrow(),
                        byPlace ? names.place(l.id()).orElse(null) : null))
                .sorted(Comparator.comparing((Ranked r) -> !r.isFirst).thenComparingDouble(Ranked::rank)
                        .thenComparing(Ranked::place, Comparator.nullsLast(NaturalOrder::compare))).map(Ranked::last).toList();
        JsonWriter json = new JsonWriter().beginObject().member("matching", matching.size()).name("sensors");
        List<Last> shown = matching.stream().skip(from).limit(limit).toList();
        Instant now = Instant.now();
        Map<String, PresentState> judged = states.get();
        Optional<SensorOrigins> origins = names.logbook().map(SensorOrigins::new);
        StatusJson.sensors(json, shown, now, names, l -> {
            json.member("state", PresentState.of(names.name(l.id()), judged, l.quietSince(now) != null).word());
            json.member("instruction", names.instruction(l.id()).orElse(null));
            StatusJson.probes(json.name("probes"), probes.of(l), now, origins, probe -> json.member("role", probes.role(probe).word()));
        });
        Stream<String> always = Stream.concat(CommittedReading.USUAL.stream(), Stream.of(Derived.values()).map(Derived::quantity));
        Stream<String> further = shown.stream().flatMap(l -> probes.of(l).stream()).flatMap(probe -> probe.further().stream());
        MeaningJson.all(json.name("about"), Stream.concat(always, further));
        json.name("silent");
        StatusJson.silent(json, silent.get().stream().filter(s -> matches.test(s.id()) && !names.isHidden(s.id())).toList());
        Answers.json(exchange, json.endObject().toString());
    }

    /** The first quantity that has a value. It is the one that the page shows large. */
    private static double value(Last last) {
        double[] first = {Double.NaN};
        last.forEach((name, value) -> first[0] = Double.isNaN(first[0]) ? StatusJson.number(value) : first[0]);
        return first[0];
    }
}
