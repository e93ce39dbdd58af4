package sensornet.alarm;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sensornet.logbook.Edit;

/**
 * Tells an outage of the network from the death of a host, once the hosts have met again. While they are apart, each side raises alarms
 * for the others. A host that then finds such an alarm about itself reports for how long it has been recording. If that is longer than the
 * alarm, it was only cut off. All such alarms end together, with one sentence about the outage.
 */
final class PartitionRecovery {
    /** Hosts return one by one. So long after the first, the outage is told without waiting for more. */
    private static final long GATHER_MS = 15_000;
    /** A host of release 0.8.0 never reports. */
    private static final long REPORT_MS = 10_000;
    /** The rows of the other side come within this time. A silence that lasts longer is the sensor's own. */
    private static final long ROWS_MS = Spans.MINUTE;

    private final AllClear allClear;
    private final HostPresence presence;
    private final Assessment result;
    /** The open alarms that were raised because a host was absent. */
    private final List<LogbookEntry<Alarm>> absences;
    /** Those of them that end now, and whose host was only cut off. */
    private final List<LogbookEntry<Alarm>> cutOff;

    PartitionRecovery(AllClear allClear) {
        this.allClear = allClear;
        this.presence = allClear.presence();
        this.result = allClear.result();
        absences = result.book.raised.all().stream().filter(open -> !missingHost(open).isEmpty()).toList();
        cutOff = absences.stream().filter(open -> result.isEnding(open.value()) && wasOnlyCutOff(open)).toList();
    }

    /** The host whose absence causes that new alarm, or empty. A rule {@code silent} also rings for the sensors of an absent host. */
    String causeOf(Alarm.Source source) {
        if (!source.isSilence()) {
            return source.kind() == Alarm.Kind.DISK ? "" : source.host();
        }
        WatchedId probe = allClear.watched().id(source.sensor());
        return probe == null || presence.isMember(probe.host()) ? "" : probe.host();
    }

    static String missingHost(LogbookEntry<Alarm> open) {
        return open.event().field(NoticeDetails.MISSING);
    }

    /** The report that this host owes, if others have missed it. */
    List<Edit> report(String self) {
        List<String> askers = absences.stream().filter(open -> missingHost(open).equals(self) && isFresh(open) && reportOn(open).isEmpty())
                .map(open -> open.event().host()).toList();
        // A board without a clock may take an old alarm for a young one. But if it has not seen the others go, it was not running then.
        boolean ranThen = askers.stream().anyMatch(presence::hasSeenLeave);
        long recordedMs = ranThen ? result.now.steady() - presence.recordingWithoutBreakSince(result.now) : 0;
        return askers.isEmpty() ? List.of() : List.of(result.book.recorded.put(self, Map.of("for", Long.toString(recordedMs))));
    }

    /** One from before the alarm says nothing about it: the host may have lost its power since. */
    private Optional<LogbookEntry<Long>> reportOn(LogbookEntry<Alarm> open) {
        return Optional.ofNullable(result.book.recorded.get(missingHost(open)))
                .filter(report -> report.event().clock() > open.event().clock());
    }

    private boolean wasOnlyCutOff(LogbookEntry<Alarm> open) {
        boolean ranAllAlong = reportOn(open).filter(report -> report.seen() - report.value() <= result.since(open)).isPresent();
        return ranAllAlong && isFresh(open) && result.endings.get(open.value().id()).isRecovery();
    }

    private boolean isFresh(LogbookEntry<Alarm> open) {
        return !open.value().source().isSilence() || !result.isDue(met(open) + ROWS_MS);
    }

    /** When this member first had both the alarm and its host. It may have been on either side. */
    private long met(LogbookEntry<Alarm> open) {
        return Math.max(open.seen(), presence.came(missingHost(open)));
    }

    /** The steady time until which the end of that alarm waits for the report of its host. */
    long awaitsReportUntil(LogbookEntry<Alarm> open) {
        return presence.isMember(missingHost(open)) && reportOn(open).isEmpty() ? met(open) + REPORT_MS : Now.LONG_AGO;
    }

    /**
     * The steady time until which an alarm waits that rests only on a value from before a long outage. The other side may have ended that
     * alarm so long ago that the logbook has forgotten it, and only the rows show that.
     */
    long awaitsRowsUntil(Alarm alarm) {
        WatchedId probe = allClear.watched().id(alarm.source().sensor());
        if (probe == null || alarm.source().isSilence() || presence.awayMs(probe.host()) < Alarm.FLAPPING_MS) {
            return Now.LONG_AGO;
        }
        long came = presence.came(probe.host());
        boolean isFromBefore = probe.heard() <= came - presence.awayMs(probe.host());
        return isFromBefore ? came + ROWS_MS : Now.LONG_AGO;
    }

    boolean isOfOutage(LogbookEntry<Alarm> open) {
        return cutOff.contains(open);
    }

    /** The steady time at which the alarms of the outage end. */
    long endsAt() {
        boolean areAllBack = absences.stream().allMatch(this::isBack);
        return areAllBack ? Now.LONG_AGO : cutOff.stream().mapToLong(this::met).min().orElseThrow() + GATHER_MS;
    }

    private boolean isBack(LogbookEntry<Alarm> open) {
        return result.isEnding(open.value()) && reportOn(open).isPresent() && allClear.hasHeardAllSensors(open.value().source());
    }

    /** Such as "a, b and c could not reach each other from 03:10 to 03:15". */
    String sentence() {
        List<String> hosts = cutOff.stream().flatMap(PartitionRecovery::bothSides).distinct().sorted().toList();
        List<String> loners = hosts.stream().filter(host -> cutOff.stream().allMatch(open -> bothSides(open).anyMatch(host::equals)))
                .toList();
        String who = loners.size() == 1 ? loners.get(0) + " and the other hosts" : Sentences.some(hosts);
        // The age of an alarm from the other side rests on that host's clock, so this member's own come first.
        Comparator<LogbookEntry<Alarm>> ownFirst = Comparator.comparing(open -> !open.wasWitnessed());
        LogbookEntry<Alarm> first = cutOff.stream().min(ownFirst.thenComparingLong(result::since)).orElseThrow();
        long to = cutOff.stream().mapToLong(this::met).max().orElseThrow();
        return who + " could not reach each other from " + result.clock(result.since(first)) + " to " + result.clock(to);
    }

    private static Stream<String> bothSides(LogbookEntry<Alarm> open) {
        return Stream.of(open.event().host(), missingHost(open));
    }
}
