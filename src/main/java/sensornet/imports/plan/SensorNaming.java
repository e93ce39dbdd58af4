package sensornet.imports.plan;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sensornet.base.Checksum;
import sensornet.imports.cell.NumberText;
import sensornet.imports.cell.Title;
import sensornet.imports.file.TextRecord;
import sensornet.imports.file.UnreadableFile;
import sensornet.payload.Ids;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.SensorIds;

/**
 * Which sensor a row is of. An id that never repeats is that of the row. A column with few values that repeat names sensors if its title
 * says so, or if the clock stands still or starts again where it changes.
 */
final class SensorNaming {
    private static final int CHECKSUM = 9;

    private final TableSurvey table;
    private final RowTime time;
    private final String fallback;
    private final List<ColumnSurvey> columns;
    private final Map<String, String> ids = new HashMap<>();
    private final Map<String, String> channelIds = new HashMap<>();

    /** @param fallback for rows that name none */
    SensorNaming(TableSurvey table, ColumnRoles roles, RowTime time, String fallback, ImportOptions options, Findings findings) {
        this.table = table;
        this.time = time;
        this.fallback = fallback;
        List<ColumnSurvey> mapped = roles.mapped(ColumnRule.SENSOR);
        List<ColumnSurvey> free = roles.free();
        List<ColumnSurvey> chosen = mapped.isEmpty() ? byTitle(free, options.sensor().isPresent()) : mapped;
        if (mapped.isEmpty() && chosen.stream().allMatch(column -> column.distinct() == 1)) {
            List<ColumnSurvey> shaped = byShape(free, findings);
            chosen = shaped.isEmpty() ? chosen : shaped;
        }
        columns = chosen.stream().sorted(Comparator.comparingInt(ColumnSurvey::index)).toList();
        columns.forEach(column -> roles.give(column, "names the sensor"));
        free.stream().filter(column -> rank(column) > 1 && !isMeasured(column))
                .forEach(column -> roles.give(column, "an id, not recorded"));
        if (!columns.isEmpty() && options.sensor().isPresent() && columns.get(0).filled() == table.rows()) {
            findings.note("--sensor is not used: column " + columns.get(0).shown() + " names the sensors; --map "
                    + (columns.get(0).index() + 1) + ":- leaves it out");
        }
    }

    private static int rank(ColumnSurvey column) {
        Title leaf = column.title().leaf();
        return leaf.words().equals(List.of("sensor", "id")) ? 4 : leaf.is(Vocabulary.SURE_ID) || column.title().is(Vocabulary.SURE_ID) ? 3
                : leaf.is(Vocabulary.ID) ? 2 : leaf.is(Vocabulary.PART_OF_ID) ? 1 : 0;
    }

    /** A column "Room" may as well hold the temperature of the room. */
    private boolean isMeasured(ColumnSurvey column) {
        return rank(column) < 3 && !column.title().has(Vocabulary.NEVER_MEASURED) && column.isNumbers()
                && (!column.isWholeNumbers() || column.distinct() > 1 && !breaksTime(column)
                || table.columns().stream().noneMatch(other -> other != column && other.isNumbers() && !other.namesTime()));
    }

    private boolean repeats(ColumnSurvey column, int most) {
        return column.distinct() <= most && 4L * column.distinct() <= 3 * column.filled();
    }

    private List<ColumnSurvey> byTitle(List<ColumnSurvey> free, boolean hasOption) {
        List<ColumnSurvey> named = free.stream().filter(column -> rank(column) >= 3 || rank(column) > 0 && !isMeasured(column)
                && 2 * column.filled() > table.rows()
                && (repeats(column, ColumnSurvey.MOST_IDS) || rank(column) == 2 && standsStill(column))
                && (column.distinct() > 1 || rank(column) == 2 && !hasOption))
                .sorted(Comparator.comparing((ColumnSurvey column) -> -rank(column)).thenComparing(column -> -column.distinct())).toList();
        List<ColumnSurvey> chosen = new ArrayList<>();
        for (ColumnSurvey column : named) {
            if (chosen.isEmpty() || splits(column, chosen) && (rank(chosen.get(0)) < 3 || breaksTime(column))) {
                chosen.add(column);
            }
        }
        return chosen;
    }

    /** Whether it tells rows apart that those columns do not. */
    private boolean splits(ColumnSurvey column, List<ColumnSurvey> chosen) {
        Map<String, String> seen = new HashMap<>();
        return chosen.stream().allMatch(other -> column.distinct() > other.distinct()) || table.sample().stream().anyMatch(row ->
                !seen.computeIfAbsent(name(chosen, row), name -> row.cell(column.index())).equals(row.cell(column.index())));
    }

    private List<ColumnSurvey> byShape(List<ColumnSurvey> free, Findings findings) {
        List<ColumnSurvey> few = free.stream().filter(column -> column.distinct() > 1 && 4 * column.filled() > 3 * table.rows()
                && repeats(column, ColumnSurvey.FEW) && !Measure.isKnown(column.title().text())).toList();
        List<ColumnSurvey> words = few.stream().filter(ColumnSurvey::isText).toList();
        for (ColumnSurvey column : words) {
            if (breaksTime(column) && (!isStatus(column) || column.changes() > 2 || !column.title().is(Vocabulary.STATUS))) {
                return List.of(column);
            }
        }
        boolean hasBareValue = free.stream().anyMatch(column -> column.title().is(Vocabulary.ANY_VALUE) && column.isNumbers());
        for (ColumnSurvey column : words) {
            boolean takesTurns = column.changes() == table.rows() - 1;
            boolean isLettered = hasBareValue && takesTurns && column.first().length() == 1 && !column.title().is(Vocabulary.STATUS);
            if (isStatus(column) && !isLettered) {
                continue;
            }
            if (hasBareValue || takesTurns || 3 * column.changes() > table.rows() && column.changes() > column.distinct()
                    && separatesValues(column, free)) {
                return List.of(column);
            }
            boolean comesBackInRuns = column.changes() >= column.distinct() && 3 * column.changes() <= table.rows();
            if (comesBackInRuns && isOneSeries(column)) {
                continue;
            }
            String number = String.valueOf(column.index() + 1);
            findings.ask(OpenQuestion.choice("column " + column.shown() + " may name " + column.distinct() + " sensors",
                    "give --map " + number + ":sensor, or --map " + number + ":- if all rows are of one",
                    List.of(new OpenQuestion.Choice("it names sensors", ImportOptions.MAP, number + ":sensor"),
                            new OpenQuestion.Choice("all rows are of one sensor", ImportOptions.MAP, number + ":-"))));
            return List.of();
        }
        boolean isExplained = !table.naming().label(table.sample().get(0)).isEmpty();
        return few.stream().filter(column -> !isExplained && column.isWholeNumbers() && column.greatest() >= 1 && standsStill(column)
                && column.changes() >= table.rows() - 1 && !column.title().is(Vocabulary.ANY_VALUE)
                && !column.title().text().matches(".*[(\\[%].*")).limit(1).toList();
    }

    /**
     * Whether times and measurements run on where it changes, as they do when the sky clouds over. Time alone does not tell: a
     * thermometer that is carried from the cellar to the cask has rising times too, but its values leap.
     */
    private boolean isOneSeries(ColumnSurvey column) {
        List<ColumnSurvey> numbers = table.columns().stream().filter(ColumnSurvey::isNumbers).toList();
        List<ColumnSurvey> temperatures = numbers.stream()
                .filter(other -> Measure.of(other.title().text(), "").quantity() == Quantity.TEMPERATURE).toList();
        List<TextRecord> rows = table.sample();
        List<ColumnSurvey.Step> within = IntStream.range(1, rows.size()).mapToObj(i -> new ColumnSurvey.Step(rows.get(i - 1), rows.get(i)))
                .filter(step -> step.before().cell(column.index()).equals(step.after().cell(column.index()))).toList();
        return column.steps().stream().noneMatch(this::standsStill) && (temperatures.isEmpty() ? numbers : temperatures).stream()
                .noneMatch(measured -> meanChange(measured, column.steps()) > 2 * meanChange(measured, within));
    }

    private static double meanChange(ColumnSurvey measured, List<ColumnSurvey.Step> steps) {
        return steps.stream().mapToDouble(step -> {
            NumberText before = NumberText.parse(step.before().cell(measured.index()));
            NumberText after = NumberText.parse(step.after().cell(measured.index()));
            return before == null || after == null ? Double.NaN : Math.abs(after.value() - before.value());
        }).filter(Double::isFinite).average().orElse(0);
    }

    /** Whether each of its values has a range of its own in a column of measurements, as a freezer and a refrigerator do. */
    private boolean separatesValues(ColumnSurvey column, List<ColumnSurvey> free) {
        return free.stream().filter(other -> other.isNumbers() && Measure.isKnown(other.title().text())).anyMatch(measured -> {
            Map<String, DoubleSummaryStatistics> ranges = new HashMap<>();
            for (TextRecord row : table.sample()) {
                Optional.ofNullable(NumberText.parse(row.cell(measured.index()))).ifPresent(number ->
                        ranges.computeIfAbsent(row.cell(column.index()), name -> new DoubleSummaryStatistics()).accept(number.value()));
            }
            double widest = ranges.values().stream().mapToDouble(range -> range.getMax() - range.getMin()).max().orElse(0);
            return ranges.size() > 1 && ranges.values().stream().allMatch(one -> ranges.values().stream()
                    .allMatch(other -> one == other || Math.abs(one.getAverage() - other.getAverage()) > 2 * widest));
        });
    }

    private boolean isStatus(ColumnSurvey column) {
        return column.title().is(Vocabulary.STATUS) || column.steps().stream()
                .anyMatch(step -> Vocabulary.STATUS_VALUE.matcher(step.after().cell(column.index())).matches()
                        && Vocabulary.STATUS_VALUE.matcher(step.before().cell(column.index())).matches());
    }

    /** Whether the time fails to go on at half of the column's first changes. */
    private boolean standsStill(ColumnSurvey column) {
        long still = column.steps().stream().filter(this::standsStill).count();
        return still > 0 && 2 * still >= column.steps().size();
    }

    private boolean standsStill(ColumnSurvey.Step step) {
        long before = time.rough(step.before());
        long after = time.rough(step.after());
        return before != RowTime.NONE && after != RowTime.NONE && (time.isDescending() ? after >= before : after <= before);
    }

    /** The same, or its values take turns. */
    private boolean breaksTime(ColumnSurvey column) {
        return standsStill(column) || column.isWholeNumbers() && rank(column) > 0 && repeats(column, ColumnSurvey.MOST_IDS)
                && table.columns().stream().anyMatch(other -> other != column && Measure.isKnown(other.title().text()));
    }

    private static String name(List<ColumnSurvey> columns, TextRecord row) {
        return columns.size() == 1 ? row.cell(columns.get(0).index()) : columns.stream().map(column -> row.cell(column.index()))
                .filter(cell -> !cell.isEmpty()).collect(Collectors.joining("-"));
    }

    String of(TextRecord row) throws UnreadableFile {
        String name = columns.isEmpty() ? "" : name(columns, row);
        if (name.isEmpty()) {
            return fallback;
        }
        String key = name.length() > 4 * Ids.MAX_LENGTH ? id(name) : name;
        if (ids.size() == ColumnSurvey.MOST_IDS && !ids.containsKey(key)) {
            throw new UnreadableFile("column " + columns.get(0).shown() + " names more than " + ColumnSurvey.MOST_IDS
                    + " sensors: give --map "
                    + (columns.get(0).index() + 1) + ":- if these are ids of rows");
        }
        // Channel 1 of this logger is not channel 1 of the next.
        return ids.computeIfAbsent(key, text -> id(text.matches("\\d{1,3}|.") && rank(columns.get(0)) < 3 ? fallback + '-' + text : text));
    }

    /** @param channel empty for the sensor itself */
    String ofChannel(String sensor, String channel) throws UnreadableFile {
        if (channelIds.size() > ColumnSurvey.MOST_IDS) {
            throw new UnreadableFile("it has more than " + ColumnSurvey.MOST_IDS + " channels: leave out " + ImportOptions.CHANNELS);
        }
        return channel.isEmpty() ? sensor : channelIds.computeIfAbsent(sensor + '-' + channel, SensorNaming::ofFile);
    }

    /** As live sources make it, so that an import continues their sensors: a name that had to be changed ends in its checksum. */
    private static String id(String written) {
        String name = Normalizer.normalize(written, Normalizer.Form.NFC);
        String safe = SensorIds.safe(name);
        return SensorIds.isValid(name) ? name
                : safe.substring(0, Math.min(safe.length(), Ids.MAX_LENGTH - CHECKSUM)) + '-' + Checksum.of(name);
    }

    /** The id for the name of a file or a sheet. It has a checksum only if letters were lost. */
    static String ofFile(String name) {
        String plain = Normalizer.normalize(name, Normalizer.Form.NFKD).replaceAll("\\p{M}", "").replace("\u00df", "ss");
        boolean isWhole = plain.length() <= Ids.MAX_LENGTH && plain.chars().noneMatch(c -> c > 127 && Character.isLetterOrDigit(c));
        return isWhole ? SensorIds.safe(plain) : id(name);
    }
}
