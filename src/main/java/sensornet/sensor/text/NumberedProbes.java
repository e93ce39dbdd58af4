package sensornet.sensor.text;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import sensornet.base.BoundedMap;
import sensornet.sensor.source.FieldNames;

/**
 * Gives Tasmota's probes stable names. Tasmota renumbers them at each boot, in objects such as
 * {@code "DS18B20-2":{"Id":"0000A1000022",...}}. This class keeps the name under which the group first saw each serial number. Not
 * thread-safe.
 */
final class NumberedProbes {
    /** The subject under which the logbook stores a sensor's probe names. Each name's key is "p" plus the probe's serial number. */
    private static final String SUBJECT = "probes";
    private static final Pattern SERIAL = Pattern.compile("\\p{XDigit}[\\p{XDigit}:-]{5,22}");
    private static final Pattern NUMBERED = Pattern.compile("(?=.{1,60}$).*\\d.*");
    private static final int MAX_PROBES = 30;
    /**
     * The maximum number of logbook writes per sensor since startup. If two single-probe devices share a sensor id, each message looks like
     * a replaced probe, and the writes would never end.
     */
    private static final int MAX_WRITES = 2 * MAX_PROBES;

    private final KeptColumns kept;
    private final Omissions omissions;
    private final Map<String, Integer> writes = BoundedMap.of(1000);

    NumberedProbes(KeptColumns kept, Omissions omissions) {
        this.kept = kept;
        this.omissions = omissions;
    }

    /** Returns the stored names of the sensor's probes, keyed by "p" plus the serial number. */
    static Map<String, String> known(KeptColumns kept, String sensor) {
        Map<String, String> known = new HashMap<>(kept.choice(sensor, SUBJECT));
        known.keySet().removeIf(key -> !key.startsWith("p"));
        return known;
    }

    /** Returns the fields with each probe's object renamed to its stable name, or the same list if nothing changes. */
    List<Field> inPlace(String sensor, List<Field> fields) {
        Map<String, String> serials = new LinkedHashMap<>();
        for (Field each : fields) {
            if (isSerialOfProbe(each)) {
                serials.putIfAbsent(each.object(), each.text().toLowerCase(Locale.ROOT).replace(":", ""));
            }
        }
        if (serials.isEmpty() || serials.values().stream().distinct().count() < serials.size()) {
            return fields; // There is no probe to rename. An id that two objects share identifies their device, not a probe.
        }
        if (known(kept, sensor).isEmpty() && isProbeMissing(sensor, serials.keySet().stream().map(FieldNames::of).toList())) {
            return fields;
        }
        List<String> sentKeys = serials.values().stream().map("p"::concat).toList();
        serials.replaceAll((object, serial) -> assignName(sensor, FieldNames.of(object), serial, sentKeys));
        serials.entrySet().removeIf(each -> each.getValue().equals(FieldNames.of(each.getKey())));
        if (serials.isEmpty()) {
            return fields;
        }
        return fields.stream().map(each -> serials.containsKey(each.object()) ? moved(each, serials.get(each.object())) : each).toList();
    }

    /** Returns whether the field is a hexadecimal id in a nested object whose name contains a digit. */
    private static boolean isSerialOfProbe(Field field) {
        boolean isInnerText = field.quoted() && !field.path().equals(field.name());
        return isInnerText && JsonNames.isId(field.name()) && SERIAL.matcher(field.text()).matches()
                && NUMBERED.matcher(field.object()).matches();
    }

    private static Field moved(Field field, String object) {
        return new Field(object + '.' + field.name(), field.name(), field.text(), field.quoted());
    }

    /**
     * Returns whether the CSV file, written by an older release, has a probe that this message lacks. The other probes may then have been
     * renumbered, so their names must not be stored yet.
     */
    private boolean isProbeMissing(String sensor, List<String> sent) {
        Pattern ofAProbe = Pattern.compile("(" + sent.get(0).replaceFirst("_\\d+$", "") + "_\\d+)_.*");
        return kept.extraColumns(sensor).stream().map(ofAProbe::matcher)
                .anyMatch(column -> column.matches() && !sent.contains(column.group(1)));
    }

    /**
     * Returns the probe's stored name, or assigns one if the probe is new.
     *
     * @param sent the name of the probe's object in this message
     * @param sentKeys the logbook keys of all probes in this message
     */
    private String assignName(String sensor, String sent, String serial, List<String> sentKeys) {
        Map<String, String> known = known(kept, sensor);
        if (known.containsKey('p' + serial)) {
            return known.get('p' + serial);
        }
        if (sentKeys.size() == 1 && known.size() == 1) {
            known.values().remove(sent); // The only probe was replaced. The new probe inherits its name, so it is monitored too.
        }
        boolean mayReplaceOne = !sentKeys.containsAll(known.keySet()) && sentKeys.stream().anyMatch(known::containsKey);
        String name = mayReplaceOne || known.containsValue(sent) ? FieldNames.of("probe_" + serial) : sent;
        if (known.size() < MAX_PROBES && writes.merge(sensor, 1, Integer::sum) <= MAX_WRITES) {
            known.put('p' + serial, name);
            kept.choose(sensor, SUBJECT, known, "the probe " + serial + " is " + name);
            omissions.say("the probe " + serial + " of " + sensor + " is " + name + " from now on, whatever number its device gives it");
        }
        return name;
    }
}
