package sensornet.domain.calibration;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.Past;

/**
 * One probe's calibration data. It belongs to the probe's id, so a replacement probe under the same name starts uncalibrated.
 *
 * @param offset the correction to add, in °C
 * @param column the column that the offset corrects
 * @param certificate a reference to the calibration certificate, or empty
 * @param at when the calibration was entered, in epoch milliseconds
 */
public record Calibration(String id, Optional<BigDecimal> offset, String column, Optional<LocalDate> due, String certificate, String by,
        long at) {
    public static final String KIND = "calibration";
    public static final String MAIN_COLUMN = "temperature_c";
    private static final String COLUMN = "column";
    private static final String OFFSET = "offset";
    private static final String DUE = "due";
    private static final String CERTIFICATE = "certificate";
    static final BigDecimal FAHRENHEIT_PER_DEGREE = new BigDecimal("1.8");

    /** Returns the placeholder for an uncalibrated probe. */
    public static Calibration none(String id) {
        return new Calibration(id, Optional.empty(), MAIN_COLUMN, Optional.empty(), "", "", 0);
    }

    /** Parses an event of kind {@link #KIND}. A field in an unknown format, as from a later release, counts as missing. */
    public static Calibration of(LogbookEvent event) {
        return new Calibration(event.key(),
                Optional.of(event.field(OFFSET)).filter(text -> text.matches("-?\\d{1,3}(?:\\.\\d{1,9})?")).map(BigDecimal::new),
                event.field(COLUMN).isEmpty() ? MAIN_COLUMN : event.field(COLUMN),
                day(event.field(DUE)), event.field(CERTIFICATE), event.author(), event.timeMs());
    }

    static Optional<LocalDate> day(String text) {
        try {
            return text.matches("\\d{4}-.*") ? Optional.of(LocalDate.parse(text)) : Optional.empty();
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Returns the current calibrations. */
    public static List<Calibration> all(Logbook logbook) {
        return logbook.all(KIND).stream().map(Calibration::of).toList();
    }

    /** Returns every calibration change, oldest first. Reads the logbook's file. */
    public static List<Calibration> history(Logbook logbook) {
        return Past.ask(logbook, past -> {
            List<LogbookEvent> events = new ArrayList<>();
            past.each(Past.Index.of(Set.of(KIND)), entry -> events.add(entry.event()));
            return events.stream().sorted(LogbookEvent.ORDER).map(Calibration::of).toList();
        });
    }

    public Calibration withColumn(String other) {
        return new Calibration(id, offset, other, due, certificate, by, at);
    }

    public boolean isOnMainColumn() {
        return column.equals(MAIN_COLUMN);
    }

    public boolean isRemoved() {
        return offset.isEmpty() && due.isEmpty() && certificate.isEmpty();
    }

    /** Returns a description such as "offset -0.4 °C, certificate K-17, due 2027-03-01". */
    public String text(TemperatureScale scale) {
        StringJoiner parts = new StringJoiner(", ").setEmptyValue("no calibration");
        offset.map(celsius -> scale == TemperatureScale.C ? celsius
                        : celsius.multiply(FAHRENHEIT_PER_DEGREE).setScale(2, RoundingMode.HALF_EVEN).stripTrailingZeros())
                .ifPresent(shown -> parts.add("offset " + (shown.signum() > 0 ? "+" : "") + shown.toPlainString() + " °" + scale
                        + (isOnMainColumn() ? "" : " on " + column)));
        if (!certificate.isEmpty()) {
            parts.add("certificate " + certificate);
        }
        due.ifPresent(day -> parts.add("due " + day));
        return parts.toString();
    }

    /** Returns the logbook edit that stores this calibration, or that removes the entry if {@link #isRemoved}. */
    public Edit edit(String summary) {
        return isRemoved() ? Edit.remove(KIND, id, Map.of(Edit.SUMMARY, summary))
                : Edit.put(KIND, id, Map.of(OFFSET, offset.map(BigDecimal::toPlainString).orElse(""), COLUMN, column,
                        DUE, due.map(LocalDate::toString).orElse(""), CERTIFICATE, certificate, Edit.SUMMARY, summary));
    }
}
