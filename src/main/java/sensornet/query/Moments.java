package sensornet.query;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** Parses times from users: ISO-8601 with a zone, or in UTC without one. A day without a time means its beginning. */
public final class Moments {
    private static final Instant FIRST = Instant.parse("0000-01-01T00:00:00Z");
    private static final Instant LAST = Instant.parse("9999-12-31T23:59:59.999999999Z");

    private Moments() {
    }

    /** @throws IllegalArgumentException with one line that names the parameter */
    public static Instant parse(String name, String text) {
        return parse(name, text, ZoneOffset.UTC);
    }

    /** The same with another zone for times that name none. */
    public static Instant parse(String name, String text, ZoneId zone) {
        try {
            // A plus in a query means a space. In front of a time of day it is a space.
            String iso = text.strip().replaceFirst("(:\\d.*) (\\d\\d:?\\d\\d)$", "$1+$2").replace(' ', 'T')
                    .replaceFirst("(T.*[+-]\\d\\d)(\\d\\d)$", "$1:$2"); // as date +%z writes it
            Instant time = iso.matches("\\d{4}-\\d\\d-\\d\\d") ? LocalDate.parse(iso).atStartOfDay(zone).toInstant()
                    : iso.matches(".*([Zz]|[+-]\\d\\d(:?\\d\\d)?)") && iso.indexOf('T') > 0 ? OffsetDateTime.parse(iso).toInstant()
                    : LocalDateTime.parse(iso).atZone(zone).toInstant();
            if (!time.isBefore(FIRST) && !time.isAfter(LAST)) {
                return time;
            }
        } catch (DateTimeException e) {
            // said below
        }
        throw new IllegalArgumentException(name + " must be a time such as 2026-03-01T09:30:00Z, or a day, and is '" + text + "'");
    }
}
