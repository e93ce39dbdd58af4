package sensornet.base.json;

import org.apache.commons.io.function.IORunnable;
import org.apache.commons.io.function.Uncheck;
import org.apache.commons.io.output.StringBuilderWriter;

/**
 * Writes JSON with Gson into a buffer, in the order of the calls. The result is a complete value only if every {@code begin} has its
 * {@code end}. Not thread-safe.
 */
public final class JsonWriter {
    private final Buffer buffer = new Buffer();
    private final com.google.gson.stream.JsonWriter out = new com.google.gson.stream.JsonWriter(buffer);

    public JsonWriter beginObject() {
        return write(out::beginObject);
    }

    public JsonWriter endObject() {
        return write(out::endObject);
    }

    public JsonWriter beginArray() {
        return write(out::beginArray);
    }

    public JsonWriter endArray() {
        return write(out::endArray);
    }

    /** Writes the name of the next value. Only inside an object. */
    public JsonWriter name(String name) {
        return write(() -> out.name(name));
    }

    /** A string, or null. */
    public JsonWriter value(String text) {
        return write(() -> out.value(text));
    }

    public JsonWriter value(long number) {
        return write(() -> out.value(number));
    }

    /** JSON has no infinity and no NaN: they become null. */
    public JsonWriter value(double number) {
        return Double.isFinite(number) ? write(() -> out.value(number)) : write(out::nullValue);
    }

    public JsonWriter value(boolean flag) {
        return write(() -> out.value(flag));
    }

    public JsonWriter member(String name, String text) {
        return name(name).value(text);
    }

    public JsonWriter member(String name, long number) {
        return name(name).value(number);
    }

    public JsonWriter member(String name, double number) {
        return name(name).value(number);
    }

    public JsonWriter member(String name, boolean flag) {
        return name(name).value(flag);
    }

    private JsonWriter write(IORunnable step) {
        Uncheck.run(step);
        return this;
    }

    /** The text so far. */
    @Override
    public String toString() {
        // No string may end a script element that contains it. Gson's HTML mode would also escape the = and & of every link.
        return buffer.toString().replace("<", "\\u003c");
    }

    /** Gson writes in tiny pieces, and the inherited methods would take a lock for each of them. */
    private static final class Buffer extends StringBuilderWriter {
        private static final long serialVersionUID = 1;

        @Override
        public void write(int c) {
            getBuilder().append((char) c);
        }

        @Override
        public void write(String text, int offset, int length) {
            getBuilder().append(text, offset, offset + length);
        }
    }
}
