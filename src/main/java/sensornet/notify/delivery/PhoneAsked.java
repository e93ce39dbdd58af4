package sensornet.notify.delivery;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sensornet.base.Internal;
import sensornet.logbook.Edit;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookEvent;

/**
 * The server has taken the message of a drill for one phone. Times are milliseconds since 1970.
 *
 * @param target that of the channel's traits, so a new code has not been asked
 * @param channel its id at that time, which a report keeps
 * @param takenAt by the server's clock, as the time of a tap is
 * @param waitsSince the time of the first drill in a row that has no answer. Without it, daily drills would never leave one for days
 */
@Internal
public record PhoneAsked(String target, String channel, Drill drill, long takenAt, long waitsSince) {
    public static final String KIND = "notify.asked";

    public Edit edit() {
        return Edit.put(KIND, target, Map.of("channel", channel, "key", drill.key(), "at", Long.toString(drill.at()),
                "taken", Long.toString(takenAt), "since", Long.toString(waitsSince)));
    }

    /** Empty for an entry that this release cannot read. */
    public static Optional<PhoneAsked> of(LogbookEvent event) {
        boolean hasTimes = Stream.of("taken", "since").allMatch(name -> event.field(name).matches("\\d{1,15}"));
        return Drill.of(event).filter(drill -> hasTimes).map(drill -> new PhoneAsked(event.key(), event.field("channel"), drill,
                Long.parseLong(event.field("taken")), Long.parseLong(event.field("since"))));
    }

    public static Optional<PhoneAsked> last(Logbook logbook, String target) {
        return logbook.get(KIND, target).flatMap(PhoneAsked::of);
    }

    /** A host may die before it has recorded that it asked. The next one then asks again, after the tap has come. */
    public boolean isAnsweredBy(PhoneAnswer answer) {
        return answer.at() > takenAt || answer.messages().contains(drill.key());
    }
}
