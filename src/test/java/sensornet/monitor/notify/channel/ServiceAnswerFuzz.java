package sensornet.monitor.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import sensornet.base.HttpResponseStream;

/** Fuzz target: what a service answers, read as a stream of taps. It ends, or fails as a connection does. */
public final class ServiceAnswerFuzz {
    private ServiceAnswerFuzz() {
    }

    public static void fuzzerTestOneInput(byte[] input) {
        try {
            HttpResponseStream response = new HttpResponseStream(new ByteArrayInputStream(input));
            assertTrue(response.status() >= 200 && ResponseTimes.retryAfterMs(response) >= 0);
            new NtfyReplies(ResponseTimes.dateMs(response), tap -> assertThat(String.join("", tap.ids())).matches("[0-9a-f-]*"))
                    .read(response);
        } catch (IOException e) {
            // Refused.
        }
    }

    public static List<byte[]> seeds() {
        String tap = "{\"event\":\"message\",\"time\":5,\"message\":\"ack 0123456789abcdef\"}\n";
        return Stream.of("HTTP/1.0 429 Wait\r\nRetry-After: 7\r\nDate: Fri, 01 Jan 2100 00:00:00 GMT\r\nContent-Length: 99\r\n\r\n" + tap,
                "HTTP/1.1 100\r\n\r\nHTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n" + Integer.toHexString(tap.length()) + "\r\n"
                        + tap + "\r\n0\r\n\r\n").map(text -> text.getBytes(UTF_8)).toList();
    }
}
