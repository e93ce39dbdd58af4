package sensornet.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import sensornet.alarm.Notice;
import sensornet.alarm.Notice.State;

/** One message for people, made of one notice or of a burst. It tells the present state of each alarm, open ones first. */
final class Bulletin {
    /** Room for the line that counts what was left out. */
    private static final int RESERVE = 60;

    private final List<Notice> open = new ArrayList<>();
    private final List<Notice> others = new ArrayList<>();
    private final String key;

    Bulletin(List<Notice> notices) {
        Map<String, Notice> latest = new LinkedHashMap<>();
        notices.forEach(notice -> latest.put(notice.subject(), notice));
        for (Notice notice : latest.values()) {
            (notice.state() == State.RAISED || notice.state() == State.REMINDER ? open : others).add(notice);
        }
        key = notices.size() == 1 ? notices.get(0).key()
                : Notice.digest(notices.stream().map(Notice::key).sorted().collect(Collectors.joining()));
    }

    /** The same for a copy. */
    String key() {
        return key;
    }

    /** Whether it should wake somebody. A test does, to show that it can. */
    boolean isUrgent() {
        return !open.isEmpty() || others.get(0).state() == State.TEST;
    }

    /** ASCII, and without text of users. */
    String title() {
        if (open.size() + others.size() > 1) {
            String alarms = open.size() + (open.size() == 1 ? " alarm" : " alarms");
            return open.isEmpty() ? others.size() + " alarms cleared"
                    : others.isEmpty() ? alarms : alarms + ", " + others.size() + " cleared";
        }
        return switch (first().state()) {
            case RAISED -> "Alarm";
            case REMINDER -> "Alarm continues";
            case CLEARED -> "All clear";
            case TEST -> "Test";
        };
    }

    Notice first() {
        return open.isEmpty() ? others.get(0) : open.get(0);
    }

    /** One sentence a line. Services count bytes or characters; a text within the limit in bytes of UTF-8 fits both. */
    String text(int maxBytes) {
        List<Notice> all = new ArrayList<>(open);
        all.addAll(others);
        List<String> lines = new ArrayList<>();
        int room = maxBytes - RESERVE;
        for (Notice notice : all) {
            String line = notice.text();
            while (lines.isEmpty() && line.getBytes(UTF_8).length >= room) {
                line = Notice.line(line, line.length() * 9 / 10);
            }
            room -= line.getBytes(UTF_8).length + 1;
            if (room < 0) {
                lines.add("... and " + (all.size() - lines.size()) + " more: see the page, or peer alarm list");
                break;
            }
            lines.add(line);
        }
        return String.join("\n", lines);
    }
}
