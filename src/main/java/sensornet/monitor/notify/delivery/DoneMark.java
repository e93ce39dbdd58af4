package sensornet.monitor.notify.delivery;

import java.util.Map;
import java.util.Optional;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.LogbookEvent;

/**
 * A logbook entry that marks a piece of work as done, so that no other host repeats it.
 *
 * @param about the key of a memo or the id of an alarm; the mark is removed once that memo or alarm is gone
 */
public record DoneMark(String about, String value) {
    public static final String KIND = "notify.done";

    public Edit edit(String key) {
        return Edit.put(KIND, key, Map.of("about", about, "value", value));
    }

    public static Optional<DoneMark> of(LogbookEvent event) {
        return Optional.of(new DoneMark(event.field("about"), event.field("value")));
    }
}
