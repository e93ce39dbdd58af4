package sensornet.monitor.summary;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sensornet.base.json.JsonWriter;
import sensornet.monitor.report.DailyCheck;

/** The response to {@code GET /summary}, which the peer writes and the command-line client parses. */
public record SummaryList(List<Listed> schedules, Optional<DailyCheck> checked) {
    /** @param next when the next summary is due, in the schedule's time zone */
    public record Listed(int number, String schedule, String by, OffsetDateTime next) {
    }

    public static SummaryList of(SummaryBook book, long now) {
        List<Listed> schedules = new ArrayList<>();
        for (SummaryBook.Scheduled each : book.schedules()) {
            schedules.add(new Listed(schedules.size() + 1, each.schedule().text(), each.author(),
                    OffsetDateTime.ofInstant(Instant.ofEpochMilli(each.schedule().next(now)), each.schedule().zone())));
        }
        return new SummaryList(schedules, DailyCheck.newest(book.logbook()));
    }

    public String json() {
        JsonWriter json = new JsonWriter().beginObject().name("schedules").beginArray();
        schedules.forEach(each -> json.beginObject().member("number", each.number()).member("schedule", each.schedule())
                .member("by", each.by()).member("next", DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(each.next())).endObject());
        json.endArray().name("checked");
        checked.ifPresentOrElse(check -> json.beginObject().member("by", check.by())
                .member("at", Instant.ofEpochMilli(check.at()).toString()).endObject(), () -> json.value((String) null));
        return json.endObject().toString();
    }

    /** @throws RuntimeException of various types, if the input is not in the format that {@link #json} writes */
    public static SummaryList read(Map<?, ?> json) {
        List<Listed> schedules = ((List<?>) json.get("schedules")).stream().map(each -> (Map<?, ?>) each)
                .map(each -> new Listed(((Number) each.get("number")).intValue(), (String) each.get("schedule"), (String) each.get("by"),
                        OffsetDateTime.parse((String) each.get("next")))).toList();
        Optional<DailyCheck> checked = Optional.ofNullable((Map<?, ?>) json.get("checked"))
                .map(check -> new DailyCheck(Instant.parse((String) check.get("at")).toEpochMilli(), (String) check.get("by")));
        return new SummaryList(schedules, checked);
    }
}
