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

    static String sentence(String host, String since, List<String> sensors, List<String> travellers) {
        return "Host " + host + " has been missing since " + since + (sensors.isEmpty() ? ""
                : ", and with it " + (sensors.size() == 1 ? "the sensor " : sensors.size() + " sensors: ") + Sentences.some(sensors))
                + (travellers.isEmpty() ? "" : " (as seen from " + Sentences.some(travellers) + ", which may have been away)");
    }

    /** @param stranded the watched sensors of each host that is gone */
    void run(Map<String, SilenceCheck.Stranded> stranded) {
        for (String host : presence.absent()) {
            judge(host, stranded.getOrDefault(host, new SilenceCheck.Stranded()));
        }
        for (Stamped<String> disk : book.disks.all()) {
            String host = disk.event().key();
            if (hasChannel && !book.retired.has(host)) {
                result.found(result.alarm(Alarm.Source.builtIn(Alarm.Kind.DISK, "host " + host + " disk", host),
                        disk.event().id().toString(),
                        disk.at(result.now), Alarm.Evidence.NONE, "On host " + host + ", " + disk.value()));
            }
        }
        book.raised.all().stream().filter(alarm -> !alarm.value().source().host().isEmpty()).forEach(this::review);
    }

    /** The absent hosts whose going the logbook has to remember. */
    List<String> missed() {
        return missed;
    }

    private void judge(String host, SilenceCheck.Stranded stranded) {
        List<String> sensors = stranded.sensors.stream().map(sensor -> sensor.name).toList();
        List<Rule> rules = book.ruleList().stream().filter(rule -> rule.isAboutHosts() && rule.subject().matches(host)).toList();
        if (book.retired.has(host) || rules.isEmpty() && sensors.isEmpty() && !(hasChannel && book.permanent.has(host))) {
            return;
        }
        missed.add(host);
        rules.forEach(rule -> judge(rule.source("", host), book.identity(rule), rule.forMs(), sensors));
        boolean isToldAlready = result.findings.values().stream().map(Alarm::source)
                .anyMatch(source -> source.host().equals(host) && source.channel().isEmpty());
        // A rule sets the time for the host, and not for the freezers that it takes along.
        if ((rules.isEmpty() || stranded.isOverdue) && !isToldAlready) {
            judge(Alarm.Source.builtIn(Alarm.Kind.HOST, "host " + host + " missing", host), "", RuleParser.MISSING_MS, sensors);
        }
    }

    private void judge(Alarm.Source source, String salt, long forMs, List<String> sensors) {
        Stamped<Long> gone = book.gone.get(source.host());
        if (gone != null && result.isDue(presence.missingFor(source.host(), forMs, result.now))) {
            long since = presence.went(source.host(), result.now);
            result.found(result.alarm(source, salt + " " + gone.event().id(), since, Alarm.Evidence.NONE,
                    sentence(source.host(), result.clock(since), sensors, presence.travellers())));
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
            long came = presence.came(host) > result.since(open) ? presence.came(host) : now; // or the other side of a cut missed it
            result.recovered(open, came, Alarm.Evidence.NONE, "Host " + host + " is back after " + result.lasted(open, came));
        }
    }
}
