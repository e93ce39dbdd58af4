package sensornet.sensor.text;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import sensornet.base.BoundedMap;
import sensornet.internal.choice.ChosenTitle;
import sensornet.internal.choice.SeenFields;
import sensornet.sensor.source.FieldRules;
import sensornet.sensor.source.Quantity;

/**
 * Reserves the target column of a {@code map} option once the sensor has sent the mapped field. If another field could stand in, a
 * failed probe would never raise a silence alarm. A sensor that never sends the field is not affected. Not thread-safe.
 */
final class MappedColumns {
    private static final String EXTRA = "extra";
    private static final int MOST_NAMES = 2000;

    /** @param stored the logbook entry from which it was derived, which another host may change */
    private record Reservation(Map<String, String> stored, Set<String> fields, Set<String> columns) {
    }

    private final KeptColumns kept;
    private final Map<String, Reservation> reservations = BoundedMap.of(MOST_NAMES);
    private final Map<String, String> columns = BoundedMap.of(MOST_NAMES);
    private Set<String> reserved = Set.of();

    MappedColumns(KeptColumns kept) {
        this.kept = kept;
    }

    /** Finds the reserved columns of the line's sensor. Call it before {@link #excludes}. */
    void beginLine(String id, List<NamedField> line, FieldRules wanted) {
        Map<String, String> stored = kept.seen().stored(id);
        if (wanted.names().isEmpty() && stored.isEmpty()) {
            reserved = Set.of();
            return;
        }
        List<String> present = line.stream().filter(each -> !each.text().isEmpty() && each.meaning().kind() == Meaning.Kind.QUANTITY)
                .map(NamedField::sentName).filter(wanted.names()::containsKey).toList();
        Reservation known = reservations.get(id);
        if (known == null || !known.stored.equals(stored) || !known.fields.containsAll(present)) {
            Set<String> sent = rememberSent(id, present, wanted);
            known = new Reservation(stored, sent, sent.stream().map(name -> target(name, wanted)).collect(Collectors.toSet()));
            reservations.put(id, known);
        }
        reserved = known.columns;
    }

    /** Returns the mapped fields that the sensor has ever sent. It stores new ones, and forgets those whose option is gone. */
    private Set<String> rememberSent(String id, List<String> present, FieldRules wanted) {
        Set<String> sent = new HashSet<>(present);
        sent.addAll(kept.inFile(id));
        for (Quantity quantity : Quantity.values()) {
            sent.add(kept.titleSoFar(id, quantity));
        }
        List<String> lists = new ArrayList<>(ChosenTitle.COLUMNS);
        lists.add(EXTRA);
        lists.forEach(list -> sent.addAll(kept.seen().get(id, SeenFields.MAPPED + list)));
        sent.retainAll(wanted.names().keySet());
        for (String list : lists) {
            kept.seen().set(id, SeenFields.MAPPED + list, sent.stream().filter(name -> listOf(name, wanted).equals(list)).toList());
        }
        return sent;
    }

    /** Returns whether the column is reserved for another field than this one. */
    boolean excludes(NamedField field, String column, FieldRules wanted) {
        return reserved.contains(column) && !column.equals(target(field.sentName(), wanted));
    }

    /** Returns the column to which {@code map} directs the field, or "" if it is not mapped. */
    String target(String field, FieldRules wanted) {
        return columns.computeIfAbsent(wanted.names().getOrDefault(field, ""), MappedColumns::columnOf);
    }

    private String listOf(String field, FieldRules wanted) {
        String column = target(field, wanted);
        return ChosenTitle.COLUMNS.contains(column) ? column : EXTRA;
    }

    /** With a name such as {@code ambient_temp} or {@code temp1}, the user may mean an extra column beside the main one. */
    private static String columnOf(String name) {
        Unit unit = Unit.of(name);
        return unit == null || Unit.saysWhere(name) || name.contains("1") ? name : unit.quantity().column;
    }
}
