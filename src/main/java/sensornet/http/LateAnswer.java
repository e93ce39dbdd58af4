package sensornet.http;

import com.sun.net.httpserver.HttpExchange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * A response stream that buffers up to 256 KiB before it sends the headers. Until then, a damaged file can still produce an error response
 * with the reason. Afterwards the response can only be aborted. Not thread-safe.
 */
final class LateAnswer extends OutputStream {
    private static final int MAX_BUFFERED_BYTES = 256 * 1024;

    /** Writes a body, and leaves the stream open. */
    interface Body {
        void writeTo(OutputStream out) throws IOException;
    }

    private final HttpExchange exchange;
    private final String type;
    /** The buffered start of the body, or null once the headers are sent. */
    private ByteArrayOutputStream buffer = new ByteArrayOutputStream();

    private LateAnswer(HttpExchange exchange, String type) {
        this.exchange = exchange;
        this.type = type;
    }

    static void send(HttpExchange exchange, String type, Body body) throws IOException {
        LateAnswer answer = new LateAnswer(exchange, type);
        if (!Answers.isHead(exchange)) {
            body.writeTo(answer);
        }
        answer.begin();
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        if (buffer != null && buffer.size() + length > MAX_BUFFERED_BYTES) {
            begin();
        }
        (buffer == null ? exchange.getResponseBody() : buffer).write(bytes, from, length);
    }

    private void begin() throws IOException {
        if (buffer != null && Answers.begin(exchange, type)) {
            buffer.writeTo(exchange.getResponseBody());
        }
        buffer = null;
    }
}
