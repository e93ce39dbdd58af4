package sensornet.notify.channel;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import sensornet.alarm.Notice;

/** Each side of a cut network raises its own alarms for the hosts that it misses. This leaves out those that tell a reader nothing. */
final class HostAlarmFilter {
    private HostAlarmFilter() {
    }

    /** @param notices those of one message */
    static List<Notice> withoutNeedless(List<Notice> notices) {
        Set<String> untold = notices.stream().filter(notice -> notice.state() == Notice.State.RAISED).map(Notice::alarm)
                .collect(Collectors.toSet());
        List<Notice> ends = notices.stream().filter(notice -> notice.state() == Notice.State.CLEARED).toList();
        List<Notice> allClears = ends.stream().filter(end -> !untold.contains(end.alarm())).toList();
        Set<String> needless = ends.stream().filter(end -> !end.details().missing().isEmpty() && isNeedless(end, allClears))
                .map(Notice::alarm).collect(Collectors.toSet());
        return notices.stream().filter(notice -> !needless.contains(notice.alarm())).toList();
    }

    /** One all-clear stands for all copies of an alarm. Whoever never heard that a running host was missing reads only of the outage. */
    private static boolean isNeedless(Notice end, List<Notice> allClears) {
        Optional<Notice> firstOfCopies = allClears.stream()
                .filter(other -> other.subject().equals(end.subject()) && end.since() < other.details().measured()).findFirst();
        if (firstOfCopies.isPresent()) {
            return !firstOfCopies.get().equals(end);
        }
        return !end.details().outage().isEmpty() && !allClears.contains(end);
    }
}
