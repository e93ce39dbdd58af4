package sensornet.sensor.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import sensornet.base.BoundedMap;

/** Finds the sensor of a part of a Signal K delta, by its vessel and its instrument. Not thread-safe. */
final class SignalKIds {
    static final String SELF = "vessels.self";

    /** A server gives its own vessel such a name unless it has an MMSI. What it hears by AIS always has an MMSI. */
    private static final String BY_UUID = "vessels.urn:mrn:signalk:uuid:";
    private static final int MOST_PATHS = 3000;
    private static final int MOST_SOURCES = 16;

    /** Of one path: the sources that may have replaced one another, in the order in which they came, and those that have not. */
    private record Sources(List<String> inTurn, List<String> beside) {
    }

    private final NamedIds ids;
    private final KeptColumns kept;
    private final Map<String, Sources> paths = BoundedMap.of(MOST_PATHS);

    SignalKIds(NamedIds ids, KeptColumns kept) {
        this.ids = ids;
        this.kept = kept;
    }

    /** @param isGiven whether the user has chosen the sender's id */
    String of(String sender, boolean isGiven, JsonPart part, List<NamedField> fields) {
        String id = part.origin() == null ? sender : ids.ofPart(sender, isGiven, part.origin(), false);
        if (!isOurs(sender, part.vessel(), id, fields)) {
            String name = part.vessel().replaceFirst("^(?:.*:|vessels\\.)", "") + (part.origin() == null ? "" : '-' + part.origin().name());
            return ids.ofPart(sender, isGiven, new JsonPart.Origin(name, false, false), false);
        }
        String own = NamedIds.checked(id + '-' + part.source());
        boolean isBeside = false;
        for (NamedField each : fields) {
            isBeside |= !part.source().isEmpty() && each.meaning().kind() == Meaning.Kind.QUANTITY && isBeside(id, own, each.meaning());
        }
        return isBeside ? own : id;
    }

    /** AIS tells no temperatures, so a vessel that goes on with a thermometer of the record is the one that had it. */
    private boolean isOurs(String sender, String vessel, String id, List<NamedField> fields) {
        String name = NamedIds.checked(vessel.replace(':', '.'));
        if (vessel.equals(SELF) || vessel.startsWith(BY_UUID) || vessel.startsWith("vessels.")
                && fields.stream().anyMatch(each -> each.meaning().unit() != null) && kept.record().recorded().test(id)) {
            return kept.first(sender, "vessel", name).equals(name) || vessel.equals(SELF);
        }
        return name.equals(kept.choice(sender, "vessel").get("first"));
    }

    /**
     * An instrument gets another source when its bus is numbered anew. So a source is a second instrument only once an earlier one has
     * spoken after it. From then on, its file says so.
     */
    private boolean isBeside(String id, String own, Meaning path) {
        Sources sources = paths.computeIfAbsent(id + ' ' + path.name(), key -> new Sources(new ArrayList<>(), new ArrayList<>()));
        if (sources.beside.contains(own)
                || (path.unit() == null ? kept.inFile(own).contains(path.name()) : kept.hasMain(own, path.unit().quantity()))) {
            return true;
        }
        int place = sources.inTurn.indexOf(own);
        if (place >= 0) {
            List<String> later = sources.inTurn.subList(place + 1, sources.inTurn.size());
            sources.beside.addAll(later);
            later.clear();
        } else if (sources.inTurn.size() + sources.beside.size() < MOST_SOURCES) {
            sources.inTurn.add(own);
        }
        return false;
    }
}
