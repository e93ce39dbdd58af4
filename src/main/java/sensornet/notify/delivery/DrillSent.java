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
 * @param drill its key
 * @param at the time of the drill
 * @param takenAt by the server's clock, as the time of a tap is
 * @param waitsSince the time of the first drill in a row that has no answer. Without it, daily drills would never leave one for days
 */
@Internal
public record DrillSent(String target, String drill, long at, long takenAt, long waitsSince) {
    public static final String KIND = "notify.asked";

    public Edit edit() {
        return Edit.put(KIND, target, Map.of("drill", drill, "at", Long.toString(at), "taken", Long.toString(takenAt),
                "since", Long.toString(waitsSince)));
    }

    /** Empty for an entry that this release cannot read. */
    public static Optional<DrillSent> of(LogbookEvent event) {
        if (!Stream.of("at", "taken", "since").allMatch(name -> event.field(name).matches("\\d{1,15}"))) {
            return Optional.empty();
        }
        return Optional.of(new DrillSent(event.key(), event.field("drill"), Long.parseLong(event.field("at")),
                Long.parseLong(event.field("taken")), Long.parseLong(event.field("since"))));
    }

    public static Optional<DrillSent> last(Logbook logbook, String target) {
        return logbook.get(KIND, target).flatMap(DrillSent::of);
    }

    /** A host may die before it has recorded that it asked. The next one then asks again, after the tap has come. */
    public boolean isAnsweredBy(PhoneAnswer answer) {
        return answer.at() > takenAt || answer.messages().contains(drill);
    }
}
