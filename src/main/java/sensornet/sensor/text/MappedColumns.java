package sensornet.sensor.text;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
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
    private static final List<String> LISTS = Stream.concat(ChosenTitle.COLUMNS.stream(), Stream.of(SeenFields.EXTRA)).toList();
    private static final int MAX_NAMES = 2000;

    private final KeptColumns kept;
    /**
     * The logbook entry that {@link #note} last saw, by sensor and mapped fields. It lets that method skip its update until the entry
     * changes, for example on another host.
     */
    private final Map<String, Map<String, String>> noted = BoundedMap.of(MAX_NAMES);
    private final Map<String, String> columns = BoundedMap.of(MAX_NAMES);
    /** The number of lines passed to {@link #noteNumbered} since the mapped field last arrived, by sensor and reserved column. */
    private final Map<String, Integer> numberedLines = BoundedMap.of(MAX_NAMES);

    MappedColumns(KeptColumns kept) {
        this.kept = kept;
    }

    /** Stores the mapped fields of a line, and forgets those whose option is gone. Call it before {@link #excludes}. */
    void note(String id, List<NamedField> line, FieldRules wanted) {
        Map<String, String> stored = kept.seen().stored(id);
        List<String> present = line.stream()
                .filter(each -> each.isMapped(wanted) && !each.text().isEmpty() && each.meaning().kind() == Meaning.Kind.QUANTITY)
                .map(NamedField::sentName).toList();
        for (String name : present) {
            if (!numberedLines.isEmpty() && numberedLines.remove(id + ' ' + target(name, wanted)) != null) {
                kept.endDoubt(id, target(name, wanted));
            }
        }
        if ((present.isEmpty() && stored.isEmpty()) || stored.equals(noted.put(id + present, stored))) {
            return;
        }
        Set<String> sent = new HashSet<>(present);
        LISTS.forEach(list -> sent.addAll(kept.seen().get(id, SeenFields.MAPPED + list)));
        sent.retainAll(wanted.names().keySet());
        for (String list : LISTS) {
            kept.seen().set(id, SeenFields.MAPPED + list, sent.stream().filter(name -> listOf(name, wanted).equals(list)).toList());
        }
    }

    /** Returns whether a {@code map} option reserves the column for a different field. */
    boolean excludes(String id, NamedField field, String column, List<NamedField> line, FieldRules wanted) {
        for (String name : wanted.names().keySet()) {
            boolean isForAnother = target(name, wanted).equals(column) && !target(field.sentName(), wanted).equals(column);
            if (isForAnother && wasSent(id, name, line, wanted)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Notes that a field is recorded under a numbered name, because its own name is reserved. If it has never arrived together with the
     * mapped field, the device may have been replaced, so a finding is reported after a few lines. An empty main column needs no finding,
     * because it raises a silence alarm.
     */
    void noteNumbered(String id, NamedField field, String numbered, List<NamedField> line, FieldRules wanted) {
        String column = field.meaning().name();
        if (ChosenTitle.COLUMNS.contains(column) || kept.seen().get(id, SeenFields.DISPLACED).contains(field.sentName())) {
            return;
        }
        if (line.stream().anyMatch(each -> !each.text().isEmpty() && target(each.sentName(), wanted).equals(column))) {
            kept.seen().add(id, SeenFields.DISPLACED, field.sentName());
        } else if (numberedLines.merge(id + ' ' + column, 1, Integer::sum) >= SetPoints.LINES_BEFORE_DOUBT) {
            kept.doubtNumbered(id, field, column, numbered);
        }
    }

    /** Returns whether the sensor has sent the mapped field. Its stored titles and CSV file cover the time before the option. */
    boolean wasSent(String id, String name, List<NamedField> line, FieldRules wanted) {
        return kept.seen().get(id, SeenFields.MAPPED + listOf(name, wanted)).contains(name)
                || Stream.of(Quantity.values()).anyMatch(quantity -> kept.titleSoFar(id, quantity).equals(name))
                || (kept.extraColumns(id).contains(name) && line.stream().noneMatch(each -> isDerivedFrom(each, name)));
    }

    /** Returns whether the parser may have derived the column's name from this field, for example by appending "_c" or "_2". */
    private static boolean isDerivedFrom(NamedField field, String column) {
        String name = field.meaning().name();
        return ChosenTitle.COLUMNS.contains(name) ? column.equals(name + "_2") : List.of(name, name + "_c", name + "_hpa").contains(column);
    }

    /** Returns the column to which {@code map} directs the field, or "" if it is not mapped. */
    String target(String field, FieldRules wanted) {
        return columns.computeIfAbsent(wanted.names().getOrDefault(field, ""), MappedColumns::columnOf);
    }

    private String listOf(String field, FieldRules wanted) {
        String column = target(field, wanted);
        return ChosenTitle.COLUMNS.contains(column) ? column : SeenFields.EXTRA;
    }

    /**
     * Returns the column that a {@code map} target stands for, such as {@code temperature_c} for {@code temp}. Names such as
     * {@code ambient_temp} and {@code temp1} are returned unchanged, because the user may mean an extra column.
     */
    static String columnOf(String name) {
        Unit unit = Unit.of(name);
        return unit == null || Unit.saysWhere(name) || name.contains("1") ? name : unit.quantity().column;
    }
}
