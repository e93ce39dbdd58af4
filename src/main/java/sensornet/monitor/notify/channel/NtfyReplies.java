package sensornet.monitor.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.Map;
import java.util.function.Consumer;
import sensornet.base.HttpResponseStream;
import sensornet.monitor.notify.delivery.SendProblem;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.monitor.notify.message.ButtonTap;
import sensornet.monitor.notify.message.Errand;

/** Streams button taps from the ntfy reply topic: first the cached taps, then new ones as they arrive. Each line is a JSON object. */
final class NtfyReplies {
    /** The stream's read timeout. The server sends a keepalive line every 45 seconds. */
    private static final int IDLE_MS = 120_000;
    private static final int MAX_LINE = 16 * 1024;
    /** Overlong lines are skipped up to this many bytes. Beyond that, the connection is closed. */
    private static final int MAX_SKIPPED = 64 * 1024 * 1024;
    private static final long FRESH_MS = 60_000;
    /** A tap made up to this long before the stream opened still counts as fresh, so that taps survive a failover between hosts. */
    private static final long TAKEOVER_MS = 10_000;
    /** A stream that ends after more than this time has not failed, because proxies routinely close long-lived connections. */
    private static final long HEALTHY_STREAM_MS = 30_000;

    private final Consumer<ButtonTap> taps;
    private final long openedMs;
    private final long openedNanos = System.nanoTime();

    /** @param openedMs the server's current time, in milliseconds since 1970 */
    NtfyReplies(long openedMs, Consumer<ButtonTap> taps) {
        this.openedMs = openedMs;
        this.taps = taps;
    }

    static SendResult listen(NtfyEndpoint topic, Errand.Context context) {
        WebCall call = topic.call(URI.create(topic.replies() + "/json?since=all"), null);
        NtfyReplies replies = null;
        SendProblem problem = SendProblem.of("the server ends the stream at once, or is not ntfy");
        try (WebConnection connection = call.connect()) {
            context.closeOnAbort(connection);
            HttpResponseStream response = connection.exchange("GET", call.headers, null);
            if (response.status() / 100 != 2) {
                return topic.resultOf(WebCall.Reply.of(response));
            }
            connection.keepOpen(IDLE_MS);
            replies = new NtfyReplies(ResponseTimes.dateMs(response), context::tapped);
            replies.read(response);
        } catch (IOException e) {
            problem = Problems.of(e);
        }
        return replies != null && replies.elapsedMs() > HEALTHY_STREAM_MS ? SendResult.SENT : SendResult.failed(problem);
    }

    private long elapsedMs() {
        return (System.nanoTime() - openedNanos) / 1_000_000;
    }

    void read(InputStream in) throws IOException {
        byte[] line = new byte[MAX_LINE];
        int length = 0;
        for (int c = in.read(); c >= 0; c = in.read()) {
            if (c == '\n') {
                if (length <= MAX_LINE) {
                    onEvent(WebCall.object(new String(line, 0, length, UTF_8)));
                }
                length = 0;
            } else if (length < MAX_LINE) {
                line[length++] = (byte) c;
            } else if (length++ == MAX_LINE) {
                taps.accept(ButtonTap.UNREADABLE);
            } else if (length > MAX_SKIPPED) {
                throw new Problems.SafeException("the server sends an endless line");
            }
        }
    }

    private void onEvent(Map<?, ?> json) {
        Object event = json.get("event");
        if ("message".equals(event) && json.get("message") instanceof String body && json.get("time") instanceof Double seconds) {
            long timeMs = (long) (seconds * 1_000);
            boolean isFresh = timeMs >= openedMs - TAKEOVER_MS && Math.abs(openedMs + elapsedMs() - timeMs) < FRESH_MS;
            taps.accept(ButtonTap.parse(body, timeMs, isFresh));
        } else if (!"open".equals(event) && !"keepalive".equals(event)) {
            taps.accept(ButtonTap.UNREADABLE);
        }
    }
}
