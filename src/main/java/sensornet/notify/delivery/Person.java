package sensornet.notify.delivery;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import sensornet.alarm.Notice;
import sensornet.base.Internal;
import sensornet.internal.message.ChannelTraits;
import sensornet.logbook.Edit;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookEvent;

/**
 * A colleague who gets alarms, as the logbook has her. The entry holds no secret: her topic follows from the salt and from the topic of her
 * base, an ntfy channel that hosts have as an option.
 *
 * <p>The salt is the key. So if one name is added on both sides of a cut, both entries stay, and no phone falls silent unnoticed.
 *
 * @param afterMs how long she leaves an alarm to the others; 0 if she is told at once
 * @param base the {@link ChannelTraits#target} of her base
 */
@Internal
public record Person(String name, long afterMs, String salt, String base) {
    public static final String KIND = "person";

    /** Empty for an entry that this release cannot read. */
    public static Optional<Person> of(LogbookEvent event) {
        String name = event.field("name");
        String after = event.field("after");
        String base = event.field("base");
        boolean isReadable = !name.isEmpty() && after.matches("\\d{1,15}") && !base.isEmpty();
        return isReadable ? Optional.of(new Person(name, Long.parseLong(after), event.key(), base)) : Optional.empty();
    }

    /** In the logbook's order. */
    public static List<Person> all(Logbook logbook) {
        return logbook.all(KIND).stream().flatMap(event -> of(event).stream()).toList();
    }

    public Edit edit(String summary) {
        return Edit.put(KIND, salt, Map.of("name", name, "after", Long.toString(afterMs), "base", base, Edit.SUMMARY, summary));
    }

    public Edit removal(String summary) {
        return Edit.remove(KIND, salt, Map.of(Edit.SUMMARY, summary));
    }

    /** Her target does not come from her topic, since hosts without the base have to know it too. */
    public ChannelTraits traits() {
        return new ChannelTraits(ChannelSpec.Kind.NTFY.word(), Notice.digest(base + salt).substring(0, 6), true, 0);
    }
}
