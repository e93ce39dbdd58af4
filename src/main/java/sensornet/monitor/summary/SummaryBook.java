package sensornet.monitor.summary;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.base.text.MessageText;
import sensornet.base.text.NearestWord;
import sensornet.base.text.UserText;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.catalog.CatalogDesk.Decision;
import sensornet.monitor.notify.delivery.ChannelHealth;
import sensornet.monitor.report.DailyCheck;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;

/**
 * Manages the logbook entries for summary schedules, sent summaries and users' daily checks. Does no I/O. An invalid request throws
 * IllegalArgumentException with a one-line message.
 */
public record SummaryBook(Logbook logbook) {
    static final String SCHEDULE = "summary";
    /**
     * The logbook kind that lists, for each schedule, the days whose summary was queued for delivery. A high-water mark would not work,
     * since a wrong clock can add a day far in the future.
     */
    private static final String SENT = "summary.sent";
    /** The logbook kind that records when each summary's "Checked" button was last tapped. */
    private static final String TAPS = "summary.taps";
    private static final int MAX_SCHEDULES = 20;
    private static final int REMEMBERED = 31;
    private static final int MAX_NAME = 80;
    /** Taps within this interval count as one. An iPhone gives no feedback after a tap, so people tap again. */
    private static final long SAME_TAP_MS = 10 * 60_000;

    /** @param after the last day that was already due when the schedule was added */
    public record Scheduled(SummarySchedule schedule, String author, LocalDate after) {
    }

    /** Returns the schedules in the order in which {@code peer summary list} numbers them. */
    public List<Scheduled> schedules() {
        return parse(logbook.all(SCHEDULE));
    }

    static List<Scheduled> parse(List<LogbookEvent> events) {
        List<Scheduled> all = new ArrayList<>();
        for (LogbookEvent event : events) {
            try {
                all.add(new Scheduled(SummarySchedule.parse(event.key()), event.author(), LocalDate.parse(event.field("after"))));
            } catch (IllegalArgumentException | DateTimeException e) {
                // The syntax or time zone is too new for this host, so leave the schedule to newer hosts.
            }
        }
        return all;
    }

    /** @param names the channel names that the schedule may list after {@code to} */
    public Decision add(String typed, Set<String> names, List<ChannelHealth> channels, long now) {
        SummarySchedule schedule = SummarySchedule.parse(typed);
        String text = schedule.text();
        if (logbook.get(SCHEDULE, text).isPresent()) {
            return new Decision("The group already has the summary '" + text + "'.", List.of());
        }
        if (logbook.all(SCHEDULE).size() >= MAX_SCHEDULES) {
            throw new IllegalArgumentException("the group has " + MAX_SCHEDULES + " summaries, which is the limit: remove one");
        }
        for (String name : schedule.channels()) {
            if (!names.contains(name)) {
                throw new IllegalArgumentException("no host has a channel named " + name + ": " + NearestWord.of(name, names)
                        .map(near -> "did you mean " + near + "? Otherwise ").orElse("") + "start a peer with --notify " + name + "=URL");
            }
        }
        boolean hasRecipient = !schedule.channels().isEmpty() || channels.stream()
                .anyMatch(channel -> channel.afterMs() == 0 && !List.of("webhook", "run", "ping").contains(channel.kind()));
        return new Decision("Added the summary '" + text + "'. The first one is due on "
                + SummaryText.moment(schedule.next(now), schedule.zone()) + "."
                + (hasRecipient ? "" : "\nWarning: no channel gets this summary yet."
                        + " To send it to a webhook, command or escalation channel, add 'to CHANNEL'."),
                List.of(Edit.put(SCHEDULE, text,
                        Map.of("after", schedule.lastDay(now).toString(), Edit.SUMMARY, "Added the summary " + text))));
    }

    /** @param which the schedule's number in the list, counted from 1, or its text */
    public Decision remove(String which) {
        List<String> all = schedules().stream().map(each -> each.schedule().text()).toList();
        int index = which.strip().matches("-?\\d{1,9}") ? Integer.parseInt(which.strip()) - 1
                : all.indexOf(SummarySchedule.parse(which).text());
        if (index < 0 || index >= all.size()) {
            throw new IllegalArgumentException("there is no summary " + UserText.line(which) + " (the group has " + all.size()
                    + "): see peer summary list");
        }
        String text = all.get(index);
        String done = "Removed the summary " + text;
        return new Decision(done, List.of(Edit.remove(SCHEDULE, text, Map.of(Edit.SUMMARY, done)), Edit.remove(SENT, text),
                Edit.remove(Memo.KIND, text)));
    }

    public static Decision check(String typed, long now) {
        String by = UserText.line(typed);
        if (by.matches("[\\p{Cf}\\p{Z}]*") || by.length() > MAX_NAME) {
            throw new IllegalArgumentException("the name has " + by.length() + " characters: use 1 to " + MAX_NAME);
        }
        return new Decision("Checked by " + by + ".", List.of(new DailyCheck(now, by).edit()));
    }

    /** Returns the edits that record a tap on a summary's "Checked" button, or no edits for an unknown key or a repeated tap. */
    List<Edit> tap(String key, String by, long at) {
        Map<String, Long> taps = new HashMap<>();
        logbook.get(TAPS, "").ifPresent(event -> event.fields().forEach((summary, time) -> taps.put(summary, Long.valueOf(time))));
        boolean wasSent = schedules().stream().map(Scheduled::schedule)
                .anyMatch(schedule -> sent(schedule).stream().anyMatch(day -> key(schedule, day).equals(key)));
        long forgottenUpTo = taps.size() < REMEMBERED ? 0 : Collections.min(taps.values());
        if (!wasSent || at < taps.getOrDefault("k" + key, forgottenUpTo) + SAME_TAP_MS) {
            return List.of();
        }
        taps.put("k" + key, at);
        return List.of(new DailyCheck(at, MessageText.line(UserText.line(by), MAX_NAME)).edit(), Edit.put(TAPS, "",
                taps.entrySet().stream().sorted(Map.Entry.<String, Long>comparingByValue().reversed()).limit(REMEMBERED)
                        .collect(Collectors.toMap(Map.Entry::getKey, tap -> tap.getValue().toString()))));
    }

    /** Returns a summary's deduplication key. It is the same on all hosts, so a summary that two hosts write is delivered once. */
    static String key(SummarySchedule schedule, LocalDate day) {
        return Notice.digest(schedule.text() + "\n" + day);
    }

    /** Returns the days whose summaries were recently sent for this schedule, most recently sent first. */
    List<LocalDate> sent(SummarySchedule schedule) {
        return logbook.get(SENT, schedule.text()).stream().flatMap(event -> Stream.of(event.field("days").split(" ")))
                .map(LocalDate::parse).toList();
    }

    Edit markSent(SummarySchedule schedule, LocalDate day) {
        return Edit.put(SENT, schedule.text(), Map.of("days", Stream.concat(Stream.of(day), sent(schedule).stream()).limit(REMEMBERED)
                .map(LocalDate::toString).collect(Collectors.joining(" "))));
    }
}
