package sensornet.monitor.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import sensornet.base.HttpResponseStream;

class ResponseTimesTest {
    @Test
    void retryAfterDateGivesADelayRelativeToTheServersDateHeader() throws IOException {
        String wire = "HTTP/1.1 429 Wait\r\nDate: Mon, 01 Jan 2001 00:00:00 GMT\r\nRetry-After: Mon, 01 Jan 2001 00:00:07 GMT\r\n\r\n";
        HttpResponseStream response = new HttpResponseStream(new ByteArrayInputStream(wire.getBytes(UTF_8)));
        assertEquals(Instant.parse("2001-01-01T00:00:00Z").toEpochMilli(), ResponseTimes.dateMs(response));
        assertEquals(7_000, ResponseTimes.retryAfterMs(response));
    }
}
