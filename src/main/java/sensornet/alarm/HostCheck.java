package sensornet.alarm;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds hosts that are missing, and disks that are filling up. */
final class HostCheck {
    private final Presence presence;
    private final Assessment result;
    private final AlarmBook book;
    private final boolean hasChannel;
    private final List<String> missed = new ArrayList<>();

    HostCheck(Presence presence, Assessment result, boolean hasChannel) {
        this.presence = presence;
        this.result = result;
        this.book = result.book;
        this.hasChannel = hasChannel;
    }

    static String sentence(String host, String since, List<String> sensors) {
        return "Host " + host + " has been missing since " + since + (sensors.isEmpty() ? ""
                : ", and with it " + (sensors.size() == 1 ? "the sensor " : sensors.size() + " sensors: ") + Sentences.some(sensors));
    }

    /** @param stranded the watched sensors of each host that is gone */
    void run(Map<String, List<WatchedSensor>> stranded) {
        for (String host : presence.absent()) {
            judge(host, stranded.getOrDefault(host, List.of()).stream().map(sensor -> sensor.name).toList());
        }
        for (Stamped<String> disk : book.disks.all()) {
            String host = disk.event().key();
            if (hasChannel && !book.retired.has(host)) {
                result.found(result.alarm(Alarm.Source.builtIn(Alarm.Kind.DISK, "host " + host + " disk", host),
                        disk.event().id().toString(),
                        disk.at(result.now), Alarm.Evidence.NONE, "On host " + host + ", " + disk.value()), true);
            }
        }
        book.raised.all().stream().filter(alarm -> !alarm.value().source().host().isEmpty()).forEach(this::review);
    }

    /** The absent hosts whose going the logbook has to remember. */
    List<String> missed() {
        return missed;
    }

    private void judge(String host, List<String> sensors) {
        List<Rule> rules = book.ruleList().stream().filter(rule -> rule.isAboutHosts() && rule.subject().matches(host)).toList();
        if (rules.isEmpty() && sensors.isEmpty() && !(hasChannel && book.permanent.has(host))) {
            return;
        }
        if (book.retired.has(host)) {
            if (!sensors.isEmpty()) {
                missed.add(host); // so that its sensors stay excused after a restart
            }
            return;
        }
        missed.add(host);
        for (Rule rule : rules) {
            judge(new Alarm.Source(Alarm.Kind.MISSING, rule.text(), "", "", host, rule.channel() == null ? "" : rule.channel()),
                    book.identity(rule), rule.forMs(), sensors);
        }
        boolean isToldAlready = result.findings.values().stream().map(finding -> finding.alarm().source())
                .anyMatch(source -> source.kind() == Alarm.Kind.SILENT && source.host().equals(host) && source.channel().isEmpty());
        if (rules.isEmpty() && !isToldAlready) {
            judge(Alarm.Source.builtIn(Alarm.Kind.HOST, "host " + host + " missing", host), "", RuleParser.MISSING_MS, sensors);
        }
    }

    private void judge(Alarm.Source source, String salt, long forMs, List<String> sensors) {
        Stamped<Long> gone = book.gone.get(source.host());
        if (gone != null && result.isDue(presence.missingFor(source.host(), forMs, result.now))) {
            long since = presence.went(source.host(), result.now);
            result.found(result.alarm(source, salt + " " + gone.event().id(), since, Alarm.Evidence.NONE,
                    sentence(source.host(), result.clock(since), sensors)), true);
        }
    }

    private void review(Stamped<Alarm> open) {
        String host = open.value().source().host();
        long now = result.now.steady();
        if (book.retired.has(host)) {
            result.unwatched(open, "it was retired");
        } else if (open.value().source().kind() == Alarm.Kind.DISK) {
            if (!book.disks.has(host)) {
                result.recovered(open, now, Alarm.Evidence.NONE,
                        "The disk of host " + host + " has room again after " + result.lasted(open, now));
            }
        } else if (presence.isMember(host)) {
            long came = Math.max(presence.came(host), result.since(open));
            result.recovered(open, came, Alarm.Evidence.NONE, "Host " + host + " is back after " + result.lasted(open, came));
        }
    }
}
