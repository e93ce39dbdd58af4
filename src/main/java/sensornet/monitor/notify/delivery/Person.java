package sensornet.monitor.notify.delivery;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;

/**
 * The logbook entry of a person who gets alarms. The entry holds no secret: the person's topic is derived from the salt and the topic of
 * the <i>base channel</i>, an ntfy channel configured with {@code --notify}.
 *
 * <p>The salt is the entry's key. So if the same name is added on both sides of a network partition, both entries survive, and both phones
 * keep getting alarms.
 *
 * @param afterMs how long an alarm must stay unacknowledged before this person is notified; 0 for at once
 * @param base the {@link ChannelTraits#target} of the base channel
 */
public record Person(String name, long afterMs, String salt, String base) {
    public static final String KIND = "person";

    /** Parses a logbook entry, or returns empty if this release cannot read it. */
    public static Optional<Person> of(LogbookEvent event) {
        String name = event.field("name");
        String after = event.field("after");
        String base = event.field("base");
        boolean isReadable = !name.isEmpty() && after.matches("\\d{1,15}") && !base.isEmpty();
        return isReadable ? Optional.of(new Person(name, Long.parseLong(after), event.key(), base)) : Optional.empty();
    }

    /** Returns all people, in logbook order. */
    public static List<Person> all(Logbook logbook) {
        return logbook.all(KIND).stream().flatMap(event -> of(event).stream()).toList();
    }

    public Edit edit(String summary) {
        return Edit.put(KIND, salt, Map.of("name", name, "after", Long.toString(afterMs), "base", base, Edit.SUMMARY, summary));
    }

    public Edit removal(String summary) {
        return Edit.remove(KIND, salt, Map.of(Edit.SUMMARY, summary));
    }

    /** Returns the channel's traits. The target is not derived from the topic, since hosts without the base channel need it too. */
    public ChannelTraits traits() {
        return new ChannelTraits(ChannelSpec.Kind.NTFY.word(), Notice.digest(base + salt).substring(0, 6), true, 0);
    }
}
