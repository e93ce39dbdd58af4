package sensornet.monitor.alarm;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.Delivery;
import sensornet.monitor.notify.delivery.Person;
import sensornet.replication.logbook.Logbook;

/** The colleagues who come and go in a {@link LabWeek}, one at a time, and the judge of what their phones got. */
final class WeekPeople {
    static final ChannelSpec BASE = ChannelSpec.of("owner", ChannelSpec.Kind.NTFY, 0);

    private final Random random;
    private final List<Stay> stays = new ArrayList<>();
    private final List<String> afterRemoval = new ArrayList<>();
    /** Null while there is nobody. */
    private Stay present;

    private static final class Stay {
        final Person person;
        final long from;
        long to = Long.MAX_VALUE;
        /** When she first heard of each alarm, and of its end. */
        final Map<String, Long> told = new HashMap<>();
        final Map<String, Long> toldOfEnd = new HashMap<>();

        Stay(Person person, long from) {
            this.person = person;
            this.from = from;
        }
    }

    WeekPeople(long seed) {
        random = new Random(seed);
    }

    /** Perhaps adds or removes somebody. All have one name, so that what was sent to the last could be taken for hers. */
    void change(Logbook logbook, long now) {
        if (random.nextBoolean()) {
            return;
        }
        if (present != null) {
            logbook.append("maria", present.person.removal("Removed"));
            present.to = now;
            present = null;
        }
        if (random.nextBoolean()) {
            present = new Stay(new Person("Anna", 0, "salt" + stays.size(), BASE.id()), now);
            stays.add(present);
            logbook.append("maria", present.person.edit("Added"));
        }
    }

    String targetOf(ChannelSpec channel) {
        return channel.name().equals("Anna") && present != null ? present.person.traits().target() : channel.id();
    }

    void hear(Delivery.Send send, long now) {
        if (!send.channel().name().equals("Anna")) {
            return;
        }
        if (present == null) {
            afterRemoval.add("sent after her removal: " + send);
            return;
        }
        for (Notice notice : send.notices()) {
            present.told.putIfAbsent(notice.alarm(), now);
            if (notice.state() == Notice.State.CLEARED) {
                present.toldOfEnd.putIfAbsent(notice.alarm(), now);
            }
        }
    }

    int alarmsTold() {
        return stays.stream().mapToInt(stay -> stay.told.size()).sum();
    }

    /** She has to hear of each thaw that is open during her stay, and of its end, about when the webhook does. */
    List<String> faults(WeekRecord week, long endOfWeek) {
        List<String> faults = new ArrayList<>(afterRemoval);
        for (Stay stay : stays) {
            for (WeekRecord.Heard heard : week.heard()) {
                long due = week.by(Math.max(stay.from, heard.time()));
                boolean isHers = heard.isOfRule() && week.end(heard) > stay.from && due < Math.min(stay.to, endOfWeek);
                Map<String, Long> told = heard.ends() ? stay.toldOfEnd : stay.told;
                boolean isOwed = heard.rings() || heard.ends();
                if (isHers && isOwed && told.getOrDefault(heard.alarm(), Long.MAX_VALUE) > due) {
                    faults.add(stay.person + " was not told in time of " + heard);
                }
            }
        }
        return faults;
    }
}
