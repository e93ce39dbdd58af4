package sensornet.process.releases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sensornet.base.text.TimeFuzz;
import sensornet.process.OldRelease;

/** Gives the same texts to the seven parsers of release 0.3.0 and to the present ones. What was accepted must keep its meaning. */
class OldSpellingsIT {
    private interface Parser {
        Object read(ClassLoader release, String text) throws ReflectiveOperationException;
    }

    private static final Map<String, Parser> PARSERS = Map.of(
            "options", (in, text) -> call(in, "cli.Durations", "parse", text),
            "rules", (in, text) -> call(in, "alarm.Spans", "parse", text),
            "ago", (in, text) -> call(in, "query.Moments", "parse", "to", call(in, "cli.RelativeTime", "resolve", text, Instant.EPOCH)),
            "routes", (in, text) -> call(in, "query.Moments", "parse", "to", text),
            "zones", (in, text) -> call(in, "imports.cell.ZoneText", "given", text),
            "export --every", (in, text) -> export(in, "every", text, "everyMs"),
            "export --from", (in, text) -> export(in, "from", text, "from"));

    private static Object call(ClassLoader in, String type, String method, Object... arguments) throws ReflectiveOperationException {
        return in.loadClass("sensornet." + type).getMethod(method, Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new))
                .invoke(null, arguments);
    }

    private static Object export(ClassLoader in, String option, String text, String component) throws ReflectiveOperationException {
        Object request = call(in, "export.table.ExportRequest", "of", in.loadClass("sensornet.export.table.RequestOptions")
                .getConstructor(Map.class).newInstance(Map.of(option, List.of(text), "time-zone", List.of("Europe/Berlin"))));
        return request.getClass().getMethod(component).invoke(request);
    }

    private static Optional<Object> answer(Parser parser, ClassLoader release, String text) throws ReflectiveOperationException {
        try {
            return Optional.of(parser.read(release, text));
        } catch (InvocationTargetException refused) {
            return Optional.empty();
        }
    }

    @Test
    void timesDurationsAndZonesAcceptedByAnOldReleaseParseToTheSameValues() throws IOException, ReflectiveOperationException {
        URL[] path = {OldRelease.V0_3_0.classes().toUri().toURL()};
        List<String> texts = TimeFuzz.mistyped(20_000);
        List<String> changed = new ArrayList<>();
        try (URLClassLoader old = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())) {
            for (Map.Entry<String, Parser> parser : PARSERS.entrySet()) {
                int accepted = 0;
                for (String text : texts) {
                    Optional<Object> before = answer(parser.getValue(), old, text);
                    accepted += before.isPresent() ? 1 : 0;
                    if (before.isPresent() && !before.equals(answer(parser.getValue(), getClass().getClassLoader(), text))) {
                        changed.add(parser.getKey() + " " + text);
                    }
                }
                assertTrue(accepted > 50, parser.getKey() + " accepted " + accepted);
            }
        }
        // A corrected result: with a small t, export took a local time for UTC.
        changed.removeIf(line -> line.matches("export --from [\\d-]{10}t[\\d:.]+ ?"));
        assertEquals(List.of(), changed);
    }
}
