package sensornet.sensor.imports.plan;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import sensornet.model.payload.QuantityNames;

/** Tracks which columns of a table already have a role, from a {@code --map} rule or from an earlier planning step. */
final class ColumnRoles {
    private final TableSurvey table;
    private final List<ColumnRule> rules;
    private final Set<ColumnRule> used = new HashSet<>();
    private final Map<Integer, String> roles = new HashMap<>();
    private final boolean isOwnFile;

    ColumnRoles(TableSurvey table, List<ColumnRule> rules) {
        this.table = table;
        this.rules = rules;
        List<String> titles = table.head().titles();
        isOwnFile = titles.size() >= QuantityNames.COLUMNS.size()
                && titles.subList(0, QuantityNames.COLUMNS.size()).equals(QuantityNames.COLUMNS);
        for (ColumnSurvey column : table.columns()) {
            givenRule(column.title().text(), column.index()).ifPresent(used::add);
            Optional<ColumnRule> rule = rule(column);
            if (rule.isPresent() && rule.get().name().equals(ColumnRule.SKIP)) {
                assign(column, isOwnFile && column.index() == 0 ? "numbers the rows" : "left out by --map");
            } else if (rule.isEmpty() && !table.naming().role(column.index()).isEmpty()) {
                assign(column, table.naming().role(column.index()));
            }
        }
    }

    /** Whether this is one of Sensornet's own CSV files, whose values are imported unchanged by default. */
    boolean isOwnFile() {
        return isOwnFile;
    }

    Optional<ColumnRule> rule(ColumnSurvey column) {
        return givenRule(column.title().text(), column.index()).or(() -> isOwnFile ? ownFileRule(column) : Optional.empty());
    }

    private Optional<ColumnRule> givenRule(String title, int column) {
        return ColumnRule.of(rules, title, column, table.head().titles());
    }

    /** Returns the rule for a label in the rows, such as "temperature", and counts it as used. */
    Optional<ColumnRule> useRuleFor(String label) {
        Optional<ColumnRule> rule = givenRule(label, -1);
        rule.ifPresent(used::add);
        return rule;
    }

    private static Optional<ColumnRule> ownFileRule(ColumnSurvey column) {
        String title = column.title().text();
        List<String> first = List.of(ColumnRule.SKIP, ColumnRule.TIME, ColumnRule.SENSOR);
        return column.index() < first.size() ? Optional.of(new ColumnRule(title, "", first.get(column.index()))) : Optional.empty();
    }

    /** Returns the {@code *} rule, which covers the value columns that no other rule matches, and counts it as used. */
    Optional<ColumnRule> useRuleForOthers() {
        return useRuleFor(ColumnRule.OTHERS);
    }

    /** Returns the columns that a rule maps to {@code name}. */
    List<ColumnSurvey> mapped(String name) {
        return table.columns().stream().filter(column -> rule(column).filter(rule -> rule.name().equals(name)).isPresent()).toList();
    }

    /** Returns the non-empty columns without a role or a rule. Sensornet's own files have none: all their other columns are values. */
    List<ColumnSurvey> unassigned() {
        return table.columns().stream().filter(column -> !isOwnFile && !has(column) && rule(column).isEmpty() && column.filled() > 0)
                .toList();
    }

    void assign(ColumnSurvey column, String role) {
        roles.putIfAbsent(column.index(), role);
    }

    boolean has(ColumnSurvey column) {
        return roles.containsKey(column.index());
    }

    String of(ColumnSurvey column) {
        return roles.get(column.index());
    }

    Set<ColumnRule> used() {
        return Set.copyOf(used);
    }
}
