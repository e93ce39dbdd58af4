package sensornet.monitor.summary;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import sensornet.base.json.JsonWriter;
import sensornet.monitor.notify.delivery.Phone;

/** Builds the JSON response for {@code GET /drill}. */
public final class DrillStatus {
    private DrillStatus() {
    }

    public static String json(DrillBook book, long now) {
        Optional<DrillBook.Plan> plan = book.plan();
        JsonWriter json = new JsonWriter().beginObject()
                .member("schedule", plan.map(known -> known.schedule().text()).orElse(null))
                .member("next", plan.map(known -> inZone(book.next(known, now), book.zone())).orElse(null))
                .member("waits", plan.map(known -> book.delayMessage(known, now)).filter(text -> !text.isEmpty()).orElse(null))
                .name("phones").beginArray();
        for (Phone phone : book.phones().get()) {
            json.beginObject().member("name", phone.name())
                    .member("asked", phone.lastDrill().map(asked -> Instant.ofEpochMilli(asked.acceptedAt()).toString()).orElse(null))
                    .member("answered", phone.answer().map(answer -> Instant.ofEpochMilli(answer.at()).toString()).orElse(null))
                    .member("confirmed", phone.isConfirmed(now)).member("overdue", phone.isOverdue(now))
                    .member("text", phone.text(now, book.zone())).endObject();
        }
        return json.endArray().endObject().toString();
    }

    private static String inZone(long time, ZoneId zone) {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(OffsetDateTime.ofInstant(Instant.ofEpochMilli(time), zone));
    }
}
