package sensornet.sensor.imports.plan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import sensornet.base.BoundedMap;
import sensornet.domain.quantity.TitleWords;
import sensornet.domain.quantity.UnitsInText;
import sensornet.sensor.imports.cell.NumberText;
import sensornet.sensor.imports.cell.Title;
import sensornet.sensor.imports.file.TextRecord;

/**
 * Finds the columns that say, row by row, which quantity or unit another column has. In the row "temperature, 4.5, °C" under the titles
 * "parameter, value, unit", the first cell is the label of the value, and the last one its unit.
 */
final class LabelColumns {
    private static final int MAX_ENTITIES = 100;

    private final List<Title> titles;
    private final List<TextRecord> sample;
    /** Maps the index of a value column to the index of the column that holds its unit. */
    private final Map<Integer, Integer> units = new HashMap<>();
    private final int valueColumn;
    private final int labelColumn;
    private final int systemColumn;
    /** The index of the entity id column in a Home Assistant export, or -1. Without units, only the id's suffix names the quantity. */
    private final int entityColumn;
    private final Map<String, String> entityLabels = BoundedMap.of(MAX_ENTITIES);

    /** Detects the label and unit columns from the table's titles and a sample of its first rows. */
    LabelColumns(List<String> texts, List<TextRecord> sample) {
        this.titles = texts.stream().map(text -> Title.of(text).leaf()).toList();
        this.sample = sample;
        valueColumn = first(this::isBareValue);
        int field = first(i -> isLabel(i) && titles.get(i).words().contains("field")); // Prefer InfluxDB's _field to _measurement.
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

    /** Whether the column holds measurements under a generic title that names no quantity, such as "Value". */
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
        return title.is(Vocabulary.QUANTITY_LABEL) || holdsQuantityWords(column) || pairsWithUnits(column);
    }

    /** Whether a cell is just a word such as "temperature" or "humidity", which marks a label column whatever its title. */
    private boolean holdsQuantityWords(int column) {
        return cells(column).stream().map(Title::of).anyMatch(cell -> cell.is(TitleWords.TEMPERATURE) || cell.is(TitleWords.HUMIDITY));
    }

    /** Whether the column's texts pair one-to-one with the units, and at least one names a quantity, as "Water temperature" does. */
    private boolean pairsWithUnits(int column) {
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
        return titles.get(column).has(Vocabulary.UNIT) ? cells.isEmpty() || cells.stream().anyMatch(UnitsInText::isUnit)
                : !cells.isEmpty() && cells.stream().allMatch(cell -> UnitsInText.isUnit(cell) && cell.matches(".*[\u00b0%].*|.Pa"));
    }

    private boolean isTemperature(int column) {
        return TitleWords.TEMPERATURE.matcher(String.join("", titles.get(column).words())).find() && hasNumbers(column);
    }

    /** Returns the indexes of the value columns that this unit column applies to. */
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
        boolean isScale = cells(column).stream().noneMatch(cell -> UnitsInText.temperature(cell).isEmpty());
        if (isOnly && isScale && first(this::isTemperature) >= 0) {
            return where(this::isTemperature);
        }
        return IntStream.of(hasNumbers(column - 1) && !titles.get(column - 1).namesTime() ? column - 1 : column + 1);
    }

    /** Returns the label that this row gives to the column's value, or an empty string if the column has no labels. */
    String label(int column, TextRecord row) {
        if (column != valueColumn) {
            return "";
        }
        return entityColumn < 0 ? row.cell(labelColumn) : entityLabels.computeIfAbsent(row.cell(entityColumn), Vocabulary::ofEntity);
    }

    /** Returns the unit written after the number, or else the unit from the row's unit column, or else an empty string. */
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

    /** Describes the role of a label or unit column for the import plan. Returns an empty string for any other column. */
    String role(int column) {
        if (column == labelColumn) {
            return "names the quantity";
        }
        return units.containsValue(column) ? "names the unit" : "";
    }

    /** Returns the row's label, or an empty string if the table has no label column. */
    String label(TextRecord row) {
        return row.cell(labelColumn);
    }
}
