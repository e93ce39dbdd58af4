package sensornet.monitor.notify.channel;

import java.time.DateTimeException;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import sensornet.base.HttpResponseStream;

/** Reads the {@code Date} and {@code Retry-After} headers of an HTTP response. */
final class ResponseTimes {
    private ResponseTimes() {
    }

    /** Returns the server's time, or this host's time if the response has no valid date. */
    static long dateMs(HttpResponseStream response) {
        return parseDate(response.header("Date"), System.currentTimeMillis());
    }

    /** Returns the delay that the server asks for, or 0. A date is compared with the server's clock, because ours may be wrong. */
    static long retryAfterMs(HttpResponseStream response) {
        String value = response.header("Retry-After");
        return value.matches("\\d{1,12}") ? Long.parseLong(value) * 1_000 : Math.max(0, parseDate(value, 0) - dateMs(response));
    }

    private static long parseDate(String text, long fallback) {
        try {
            return text.isEmpty() ? fallback : ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant().toEpochMilli();
        } catch (DateTimeException e) {
            return fallback;
        }
    }
}
