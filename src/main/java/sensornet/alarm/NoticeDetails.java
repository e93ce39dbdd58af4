package sensornet.alarm;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import sensornet.base.Internal;
import sensornet.logbook.LogbookEvent;

/**
 * What a {@link Notice} has only to time and word a message. Programs get none of it. Each text is empty where it does not apply, and in
 * the notices of release 0.8.0.
 *
 * @param wholeSensor the id that stands for all probes of the sensor, if the trouble is not that of one probe
 * @param missing the host whose absence is the cause of the alarm
 * @param outage for the end of such an alarm, the sentence that says that the hosts were only cut off from each other
 * @param measured when the sentence's current value was measured, or else it was made, in milliseconds since 1970; 0 if unknown
 * @param zone of the times in the sentence
 * @param wording the sentence with its past tense; null if only its text is known
 */
@Internal
public record NoticeDetails(String wholeSensor, String missing, String outage, long measured, ZoneId zone, Wording wording) {
    static final NoticeDetails NONE = new NoticeDetails("", "", "", 0, ZoneId.systemDefault(), null);
    /** These two are also fields of an alarm's own entries. */
    static final String MISSING = "missing";
    static final String OUTAGE = "outage";

    NoticeDetails with(Wording other) {
        return new NoticeDetails(wholeSensor, missing, outage, measured, zone, other);
    }

    Map<String, String> fields() {
        Map<String, String> fields = new HashMap<>(Map.of("whole", wholeSensor, MISSING, missing, OUTAGE, outage));
        fields.values().removeIf(String::isEmpty);
        if (measured != 0) {
            fields.putAll(Map.of("measured", Long.toString(measured), "zone", zone.getId()));
        }
        if (wording != null) {
            fields.putAll(wording.fields());
        }
        return fields;
    }

    static NoticeDetails of(LogbookEvent event) {
        return new NoticeDetails(event.field("whole"), event.field(MISSING), event.field(OUTAGE), Alarm.whole(event, "measured"),
                zone(event.field("zone")), Wording.storedIn(event));
    }

    /** The Java of another host may know more zones. */
    private static ZoneId zone(String id) {
        try {
            return id.isEmpty() ? NONE.zone : ZoneId.of(id);
        } catch (DateTimeException e) {
            return NONE.zone;
        }
    }
}
