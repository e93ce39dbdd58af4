package sensornet.client;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import sensornet.base.Internal;
import sensornet.json.JsonReader;

/** A JSON object from a peer. A member that an older release does not send counts as empty, and so does one of another type. */
@Internal
public record Answer(Map<?, ?> members) {

    /**
     * What {@code reader} makes of the text. Many programs answer HTTP, and a stranger may have answered the broadcast.
     *
     * @param reader throws a RuntimeException for what no peer would say
     */
    public static <T> T read(HttpText.Said said, Function<Answer, T> reader) throws IOException {
        if (said.failure() != null) {
            throw said.failure();
        }
        try {
            Object json = JsonReader.read(said.text());
            return reader.apply(new Answer(json instanceof List<?> all ? Map.of("", all) : (Map<?, ?>) json));
        } catch (RuntimeException e) { // of several kinds
            throw new IOException("the answer from " + HttpText.url(said.peer()) + " did not come from a peer", e);
        }
    }

    public Answer require(String... names) {
        Stream.of(names).forEach(name -> Objects.requireNonNull(members.get(name), name));
        return this;
    }

    Answer object(String name) {
        return of(members.get(name));
    }

    /** @param name empty if the whole answer is an array */
    public <T> List<T> each(String name, Function<Answer, T> reader) {
        return list(name).map(Answer::of).map(reader).toList();
    }

    public List<String> texts(String name) {
        return list(name).map(String::valueOf).toList();
    }

    public String text(String name) {
        return Objects.toString(members.get(name), "");
    }

    /** Null if there is none. */
    Number number(String name) {
        return members.get(name) instanceof Number number ? number : null;
    }

    long whole(String name) {
        return members.get(name) instanceof Number number ? number.longValue() : 0;
    }

    public boolean is(String name) {
        return Boolean.TRUE.equals(members.get(name));
    }

    private Stream<?> list(String name) {
        return members.get(name) instanceof List<?> list ? list.stream() : Stream.empty();
    }

    private static Answer of(Object json) {
        return new Answer(json instanceof Map<?, ?> object ? object : Map.of());
    }
}
