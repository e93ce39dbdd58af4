package sensornet.imports.plan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import sensornet.base.BoundedMap;
import sensornet.imports.cell.NumberText;
import sensornet.imports.cell.Title;
import sensornet.imports.cell.UnitText;
import sensornet.imports.file.TextRecord;

/**
 * Finds the columns that say, row by row, which quantity or unit another column has. In the row "temperature, 4.5, °C" under the titles
 * "parameter, value, unit", the first cell is the label of the value, and the last one its unit.
 */
final class LabelColumns {
    private static final int MOST_ENTITIES = 100;

    private final List<Title> titles;
    private final List<TextRecord> sample;
    /** The column of units for a column of values. */
    private final Map<Integer, Integer> units = new HashMap<>();
    private final int valueColumn;
    private final int labelColumn;
    private final int systemColumn;
    /** Home Assistant's history has no units, and says the quantity only at the end of each id. */
    private final int entityColumn;
    private final Map<String, String> entityLabels = BoundedMap.of(MOST_ENTITIES);

    /** @param sample the first rows */
    LabelColumns(List<String> texts, List<TextRecord> sample) {
        this.titles = texts.stream().map(text -> Title.of(text).leaf()).toList();
        this.sample = sample;
        valueColumn = first(this::isBareValue);
        int field = first(i -> isLabel(i) && titles.get(i).words().contains("field")); // InfluxDB has a measurement beside it
        labelColumn = field >= 0 ? field : first(this::isLabel);
        systemColumn = texts.indexOf(Vocabulary.UNIT_SYSTEM);
        int[] unitColumns = where(this::isUnits).toArray();
        entityColumn = labelColumn < 0 && unitColumns.length == 0 ? first(i -> titles.get(i).is(Vocabulary.ENTITY)) : -1;
        for (int column : unitColumns) {
            targets(column, unitColumns.length == 1).forEach(target -> units.put(target, column));
        }
        if (systemColumn >= 0) {
            where(this::isTemperature).forEach(target -> units.put(target, systemColumn));
        }
    }

    private IntStream where(IntPredicate test) {
        return IntStream.range(0, titles.size()).filter(test);
    }

    private int first(IntPredicate test) {
        return where(test).findFirst().orElse(-1);
    }

    private List<String> cells(int column) {
        return sample.stream().map(row -> row.cell(column)).filter(cell -> !cell.isEmpty()).distinct().toList();
    }

    private boolean hasNumbers(int column) {
        return cells(column).stream().anyMatch(cell -> NumberText.parse(cell) != null);
    }

    /** Whether it holds measurements under a title that does not say of what, such as "Value". */
    private boolean isBareValue(int column) {
        Title title = titles.get(column);
        boolean isBare = title.is(Vocabulary.ANY_VALUE) || title.is(ColumnSurvey.TIME_OR_VALUE);
        if (!isBare || !hasNumbers(column)) {
            return false;
        }
        boolean holdsTimes = title.namesTime() && cells(column).stream().allMatch(cell -> cell.matches("\\d{8}.*"));
        return !holdsTimes;
    }

    private boolean isLabel(int column) {
        Title title = titles.get(column);
        if (valueColumn < 0 || title.has(Vocabulary.UNIT) || title.is(Vocabulary.SURE_ID)) {
            return false;
        }
        if (hasNumbers(column) || sample.stream().anyMatch(row -> row.cell(column).isEmpty())) {
            return false;
        }
        return title.is(Vocabulary.QUANTITY_LABEL) || holdsQuantityWords(column) || goesWithUnits(column);
    }

    /** Under any title, a column that holds the bare word "temperature" or "humidity" names quantities. */
    private boolean holdsQuantityWords(int column) {
        return cells(column).stream().map(Title::of).anyMatch(cell -> cell.is(Vocabulary.TEMPERATURE) || cell.is(Vocabulary.HUMIDITY));
    }

    /** A column also names quantities if one of its words is like "Water temperature", and each word has a unit of its own. */
    private boolean goesWithUnits(int column) {
        if (titles.get(column).is(Vocabulary.ID) || titles.get(column).is(Vocabulary.PART_OF_ID)) {
            return false;
        }
        int unit = first(i -> titles.get(i).is(Vocabulary.UNIT));
        List<String> words = cells(column);
        long pairs = sample.stream().map(row -> List.of(row.cell(column), row.cell(unit))).distinct().count();
        boolean eachHasOwnUnit = words.size() == cells(unit).size() && words.size() == pairs;
        return words.size() > 1 && eachHasOwnUnit && words.stream().anyMatch(word -> Measure.of(word, "").isNamed());
    }

    private boolean isUnits(int column) {
        List<String> cells = cells(column);
        if (hasNumbers(column) || column == labelColumn) {
            return false;
        }
        return titles.get(column).has(Vocabulary.UNIT) ? cells.isEmpty() || cells.stream().anyMatch(UnitText::isUnit)
                : !cells.isEmpty() && cells.stream().allMatch(cell -> UnitText.isUnit(cell) && cell.matches(".*[\u00b0%].*|.Pa"));
    }

    private boolean isTemperature(int column) {
        return Vocabulary.TEMPERATURE.matcher(String.join("", titles.get(column).words())).find() && hasNumbers(column);
    }

    /** The columns of values that a column of units is for. */
    private IntStream targets(int column, boolean isOnly) {
        List<String> about = titles.get(column).words().stream().filter(word -> !Vocabulary.UNIT.matcher(word).matches()).toList();
        IntPredicate named = i -> i != column && !about.isEmpty() && hasNumbers(i)
                && about.stream().allMatch(word -> titles.get(i).words().stream().anyMatch(own -> own.startsWith(word)));
        if (first(named) >= 0) {
            return where(named);
        }
        if (isOnly && valueColumn >= 0) {
            return IntStream.of(valueColumn);
        }
        boolean isScale = cells(column).stream().noneMatch(cell -> UnitText.temperature(cell).isEmpty());
        if (isOnly && isScale && first(this::isTemperature) >= 0) {
            return where(this::isTemperature);
        }
        return IntStream.of(hasNumbers(column - 1) && !titles.get(column - 1).namesTime() ? column - 1 : column + 1);
    }

    /** What the value in that column is in this row; empty if its title says so. */
    String label(int column, TextRecord row) {
        if (column != valueColumn) {
            return "";
        }
        return entityColumn < 0 ? row.cell(labelColumn) : entityLabels.computeIfAbsent(row.cell(entityColumn), Vocabulary::ofEntity);
    }

    /** The unit behind the number, or else in the row; empty if there is none. */
    String unit(int column, TextRecord row, NumberText number) {
        Integer from = units.isEmpty() || !number.unit().isEmpty() ? null : units.get(column);
        if (from == null) {
            return number.unit();
        }
        if (from == systemColumn) {
            return row.cell(from).equals("1") ? "\u00b0F" : "\u00b0C";
        }
        return row.cell(from);
    }

    /** What a column does for the others; empty if it is an ordinary one. */
    String role(int column) {
        if (column == labelColumn) {
            return "names the quantity";
        }
        return units.containsValue(column) ? "names the unit" : "";
    }

    /** Empty unless the table has a column of labels. */
    String label(TextRecord row) {
        return row.cell(labelColumn);
    }
}
