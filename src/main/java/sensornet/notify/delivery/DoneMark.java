package sensornet.notify.delivery;

import java.util.Map;
import java.util.Optional;
import sensornet.base.Internal;
import sensornet.logbook.Edit;
import sensornet.logbook.LogbookEvent;

/**
 * Says in the logbook that something was done, so that no other host does it again.
 *
 * @param about the key of a memo or the id of an alarm; the mark is removed after that
 */
@Internal
public record DoneMark(String about, String value) {
    public static final String KIND = "notify.done";

    public Edit edit(String key) {
        return Edit.put(KIND, key, Map.of("about", about, "value", value));
    }

    public static Optional<DoneMark> of(LogbookEvent event) {
        return Optional.of(new DoneMark(event.field("about"), event.field("value")));
    }
}
