package sensornet.monitor.alarm;

import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import sensornet.monitor.notify.delivery.Delivery;
import sensornet.monitor.notify.delivery.PhoneAnswer;
import sensornet.monitor.notify.message.Errand;
import sensornet.replication.logbook.Logbook;

/** The daily drills of a {@link LabWeek}, at a time that the seed draws. Every phone answers, and this judges when they rang. */
final class WeekDrills {
    /** Ten minutes to begin it, and an hour to send it. */
    private static final long LATEST_MS = 70 * AlarmGroup.MINUTE;

    final List<String> faults = new ArrayList<>();
    int rung;
    private final LocalTime time;
    private final List<Tap> taps = new ArrayList<>();

    private record Tap(String target, String message, long at) {
    }

    WeekDrills(long seed) {
        time = LocalTime.MIDNIGHT.plusMinutes(new Random(seed * 31).nextInt(24 * 60));
    }

    void schedule(AlarmMember member, long now) {
        member.logbook.append("maria", member.drills.set("daily " + time + " UTC", now).edits(), outcome -> { });
    }

    /** @param target of the channel at present */
    void hear(Delivery.Send send, String target, long now) {
        if (send.errand() instanceof Errand.Tell tell && tell.memo().isDrill()) {
            rung++;
            taps.add(new Tap(target, tell.memo().key(), now));
            long lateMs = Math.floorMod(LocalTime.ofInstant(Instant.ofEpochMilli(now), ZoneOffset.UTC).toSecondOfDay()
                    - time.toSecondOfDay(), 24 * 3_600) * 1_000L;
            if (lateMs > LATEST_MS) {
                faults.add("a drill for " + time + " rang at " + Instant.ofEpochMilli(now));
            }
        }
    }

    /** The server gives its taps to whichever host listens. */
    void answer(AlarmMember member, long now) {
        Logbook logbook = member.logbook;
        taps.forEach(tap -> PhoneAnswer.ofTap(logbook, tap.target(), tap.message(), tap.at())
                .ifPresent(answer -> logbook.append("", answer.edit())));
        taps.clear();
        long inThreeDays = now + 3 * 24 * AlarmGroup.HOUR; // so that one lost answer shows, although the next drill would mend it
        member.drills.findings(inThreeDays).forEach(finding -> faults.add(Instant.ofEpochMilli(now) + " " + finding.text()));
    }
}
