package sensornet.sensor.listen;

import java.io.IOException;
import java.util.regex.Pattern;
import org.apache.commons.io.function.IOSupplier;
import sensornet.base.json.JsonReader;

/** Converts a JSON array of objects to one object per line, without building a parse tree for a large batch. */
final class JsonList implements JsonReader.Visitor {
    private static final Pattern START = Pattern.compile("\\s*+\\[\\s*+\\{");

    private final StringBuilder lines = new StringBuilder();
    private final String text;
    private int at;

    private JsonList(String text) {
        this.text = text;
    }

    static boolean is(String text) {
        return START.matcher(text).lookingAt();
    }

    static String lines(String text) {
        JsonList list = new JsonList(text.strip());
        try {
            JsonReader.visitNext(list::next, list);
        } catch (IOException | IllegalArgumentException e) {
            throw broken();
        }
        if (list.next() >= 0) {
            throw broken();
        }
        return list.lines.toString();
    }

    private int next() {
        return at < text.length() ? text.charAt(at++) : -1;
    }

    @Override
    public void element(IOSupplier<Object> object) throws IOException {
        int start = at - 1;
        object.get();
        lines.append(text.substring(start, at).replace('\n', ' ').replace('\r', ' ')).append('\n');
    }

    @Override
    public void other(String name, Object value) {
        if (value != null) { // Gson reads a comma before the closing bracket as null.
            throw broken();
        }
    }

    private static Rejection broken() {
        return new Rejection(400, "the body is not one whole JSON list of objects: nothing of it is recorded");
    }
}
