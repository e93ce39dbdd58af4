package sensornet.sensor.imports.plan;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.base.Checksum;
import sensornet.model.payload.Ids;
import sensornet.sensor.imports.cell.Title;
import sensornet.sensor.imports.file.TextRecord;
import sensornet.sensor.imports.file.UnreadableFile;
import sensornet.sensor.source.SensorIds;

/**
 * Finds which sensor each row belongs to. A column with a few repeating values names sensors if its title says so, or if the time repeats
 * or goes back where the column changes. An id that never repeats is usually just a row number.
 */
final class SensorNaming {
    private static final int CHECKSUM_LENGTH = 9;
    /** Matches several words in lower case, such as "battery changed". */
    private static final Predicate<String> IS_NOTE = Pattern.compile("\\p{Ll}+ [\\p{Ll} ]{2,}").asMatchPredicate();

    /** How strongly a column's title suggests that the column names sensors, from strongest to weakest. */
    private enum IdTitle {
        /** The title is "sensor_id", as in Sensornet's own CSV files. */
        OWN,
        /** An unambiguous title, such as "Device name". */
        SURE,
        /** A title such as "Room", which could also label a measurement. */
        LIKELY,
        /** A title such as "Channel", whose column often holds only part of an id. */
        PARTIAL,
        NONE;

        static IdTitle of(ColumnSurvey column) {
            Title leaf = column.title().leaf();
            if (leaf.words().equals(List.of("sensor", "id"))) {
                return OWN;
            }
            if (leaf.is(Vocabulary.SURE_ID) || column.title().is(Vocabulary.SURE_ID)) {
                return SURE;
            }
            if (leaf.is(Vocabulary.ID)) {
                return LIKELY;
            }
            return leaf.is(Vocabulary.PART_OF_ID) ? PARTIAL : NONE;
        }

        boolean isSure() {
            return this == OWN || this == SURE;
        }

        boolean isAtLeastLikely() {
            return isSure() || this == LIKELY;
        }
    }

    private final TableSurvey table;
    private final SeriesBreaks breaks;
    private final String fallback;
    private final List<ColumnSurvey> columns;
    /** The latest sensor name in each column that has a name only in the first row of a block. See {@link #hasHeadings}. */
    private final Map<ColumnSurvey, String> headings = new HashMap<>();
    private final Map<String, String> ids = new HashMap<>();
    private final Map<String, String> channelIds = new HashMap<>();

    /** @param fallback the sensor id for rows that do not name a sensor */
    SensorNaming(TableSurvey table, ColumnRoles roles, RowTime time, String fallback, ImportOptions options, Findings findings) {
        this.table = table;
        this.breaks = new SeriesBreaks(table, time);
        this.fallback = fallback;
        List<ColumnSurvey> mapped = roles.mapped(ColumnRule.SENSOR);
        List<ColumnSurvey> free = roles.unassigned();
        List<ColumnSurvey> chosen = mapped.isEmpty() ? byTitle(free, options.sensor().isPresent()) : mapped;
        if (mapped.isEmpty() && chosen.stream().allMatch(column -> column.distinct() == 1)) {
            List<ColumnSurvey> shaped = byShape(free, findings);
            chosen = shaped.isEmpty() ? chosen : shaped;
        }
        List<ColumnSurvey> joined = mapped.isEmpty() ? byHeadings(free, chosen, findings) : List.of();
        columns = Stream.concat(chosen.stream(), joined.stream()).sorted(Comparator.comparingInt(ColumnSurvey::index)).toList();
        columns.forEach(column -> roles.assign(column, "names the sensor"));
        columns.stream().filter(this::hasHeadings).forEach(column -> headings.put(column, ""));
        free.stream().filter(column -> IdTitle.of(column).isAtLeastLikely() && !isMeasured(column))
                .forEach(column -> roles.assign(column, "an id, not recorded"));
        if (!columns.isEmpty() && options.sensor().isPresent() && columns.get(0).filled() == table.rows()) {
            findings.note("--sensor is not used: column " + columns.get(0).shown() + " names the sensors; --map "
                    + (columns.get(0).index() + 1) + ":- ignores that column");
        }
    }

    /** Whether a column with an id-like title really holds measurements. For example, "Room" may hold the room's temperature. */
    private boolean isMeasured(ColumnSurvey column) {
        if (IdTitle.of(column).isSure() || column.title().has(Vocabulary.NEVER_MEASURED) || !column.isNumbers()) {
            return false;
        }
        if (!column.isWholeNumbers()) {
            return true;
        }
        boolean variesOverTime = column.distinct() > 1 && !splitsSeries(column);
        return variesOverTime || table.columns().stream().noneMatch(other -> other != column && other.isNumbers() && !other.namesTime());
    }

    private boolean repeats(ColumnSurvey column, int maxDistinct) {
        return column.distinct() <= maxDistinct && 4L * column.distinct() <= 3 * column.filled();
    }

    /** Returns the column whose title most clearly names sensors, plus any other id columns needed to distinguish sensors. */
    private List<ColumnSurvey> byTitle(List<ColumnSurvey> free, boolean hasOption) {
        List<ColumnSurvey> named = free.stream().filter(column -> namesSensorsByTitle(column, hasOption))
                .sorted(Comparator.comparing(IdTitle::of).thenComparing(ColumnSurvey::distinct, Comparator.reverseOrder())).toList();
        List<ColumnSurvey> chosen = new ArrayList<>();
        for (ColumnSurvey column : named) {
            if (chosen.isEmpty() || (splits(column, chosen) && (!IdTitle.of(chosen.get(0)).isSure() || splitsSeries(column)))) {
                chosen.add(column);
            }
        }
        return chosen;
    }

    /** @param hasOption whether {@code --sensor} is given, which overrides a {@link IdTitle#LIKELY} column with a single name */
    private boolean namesSensorsByTitle(ColumnSurvey column, boolean hasOption) {
        boolean varies = column.distinct() > 1;
        boolean isOverruled = hasOption && !varies;
        boolean repeats = repeats(column, ColumnSurvey.MAX_IDS);
        return switch (IdTitle.of(column)) {
            case OWN, SURE -> varies || !hasHeadings(column); // A single heading is a remark, like a name above the table.
            case LIKELY -> hasNamesInMostRows(column) && (repeats || breaks.timeStalls(column)) && !isOverruled;
            case PARTIAL -> hasNamesInMostRows(column) && repeats && varies;
            case NONE -> false;
        };
    }

    /** Whether the column has a name only in the first row of each logger or export. That name applies to the empty cells below it. */
    private boolean hasHeadings(ColumnSurvey column) {
        List<TextRecord> rows = table.sample();
        if (rows.size() < 2 || rows.get(0).cell(column.index()).isEmpty() || !rows.get(1).cell(column.index()).isEmpty()) {
            return false;
        }
        if (column.filled() == column.distinct()) {
            return true;
        }
        // A repeated name may begin another export of the same logger, or it may alternate with an unnamed sensor.
        boolean isFrequent = 3 * column.filled() > table.rows();
        boolean sharesItsTime = breaks.timeStalls(new ColumnSurvey.Step(rows.get(0), rows.get(1)));
        return !isFrequent && !sharesItsTime && !breaks.separatesValues(column, table.columns());
    }

    /**
     * Returns a column that names each of several joined loggers once, if the chosen columns would mix those loggers. Such a column may
     * also hold notes, so only a time that goes back proves that another logger begins. On weaker evidence, the user is asked.
     */
    private List<ColumnSurvey> byHeadings(List<ColumnSurvey> free, List<ColumnSurvey> chosen, Findings findings) {
        List<ColumnSurvey> candidates = free.stream().filter(this::mayNameJoinedLoggers)
                .filter(column -> column.steps().stream().anyMatch(step -> name(chosen, step.before()).equals(name(chosen, step.after()))))
                .toList();
        for (ColumnSurvey column : candidates) {
            if (breaks.timeRestarts(column)) {
                return List.of(column);
            }
        }
        if (chosen.stream().allMatch(column -> column.distinct() == 1)) {
            candidates.stream().filter(column -> breaks.temperatureJumps(column) || (chosen.isEmpty() && seemsToNameDevices(column)))
                    .findFirst().ifPresent(column -> findings.ask(questionAbout(column)));
        }
        return List.of();
    }

    private boolean mayNameJoinedLoggers(ColumnSurvey column) {
        boolean hasIdTitle = IdTitle.of(column) != IdTitle.NONE || NumberedSensors.holdsSerials(column);
        if (!hasIdTitle || column.distinct() < 2 || !hasHeadings(column)) {
            return false;
        }
        return !isMeasured(column) || (column.isWholeNumbers() && isTitledAsDevice(column));
    }

    private static boolean seemsToNameDevices(ColumnSurvey column) {
        return isTitledAsDevice(column) && !column.steps().stream().map(step -> step.after().cell(column.index())).allMatch(IS_NOTE);
    }

    /** Whether the title is that of a serial number, or is short for an unambiguous title, as "Logger" is for "Logger name". */
    private static boolean isTitledAsDevice(ColumnSurvey column) {
        return column.title().has(Vocabulary.NEVER_MEASURED) || NumberedSensors.holdsSerials(column)
                || Title.of(column.title().text() + " name").is(Vocabulary.SURE_ID);
    }

    private boolean hasNamesInMostRows(ColumnSurvey column) {
        return 2 * column.filled() > table.rows() && !isMeasured(column);
    }

    /** Whether the column distinguishes rows that the chosen columns do not. */
    private boolean splits(ColumnSurvey column, List<ColumnSurvey> chosen) {
        Map<String, String> seen = new HashMap<>();
        return chosen.stream().allMatch(other -> column.distinct() > other.distinct()) || table.sample().stream().anyMatch(row ->
                !seen.computeIfAbsent(name(chosen, row), name -> row.cell(column.index())).equals(row.cell(column.index())));
    }

    /** Returns the column whose cells look like sensor names. The list is empty if there is none, or if the user has to be asked. */
    private List<ColumnSurvey> byShape(List<ColumnSurvey> free, Findings findings) {
        List<ColumnSurvey> few = free.stream().filter(this::hasFewNames).toList();
        List<ColumnSurvey> words = few.stream().filter(ColumnSurvey::isText).toList();
        for (ColumnSurvey column : words) {
            if (splitsSeries(column) && !isRareStatus(column)) {
                return List.of(column);
            }
        }
        boolean hasBareValue = free.stream().anyMatch(column -> column.title().is(Vocabulary.ANY_VALUE) && column.isNumbers());
        for (ColumnSurvey column : words) {
            if (isStatus(column) && !(hasBareValue && isLettered(column))) {
                continue;
            }
            if (hasBareValue || alternatesLikeSensors(column, free)) {
                return List.of(column);
            }
            if (!describesConditions(column)) {
                findings.ask(questionAbout(column));
                return List.of();
            }
        }
        NumberedSensors numbered = new NumberedSensors(table, breaks, few);
        Optional<ColumnSurvey> certain = numbered.certain();
        if (certain.isEmpty()) {
            numbered.doubtful().ifPresent(column -> findings.ask(questionAbout(column)));
        }
        return certain.stream().toList();
    }

    /** Whether the column has one of a few repeating values in most rows, and its title names no quantity. */
    private boolean hasFewNames(ColumnSurvey column) {
        boolean isInMostRows = 4 * column.filled() > 3 * table.rows();
        return isInMostRows && column.distinct() > 1 && repeats(column, ColumnSurvey.FEW) && !Measure.isKnown(column.title().text());
    }

    /** Whether this is a status column that rarely changes. A logger may write each change as a second row with the same time. */
    private static boolean isRareStatus(ColumnSurvey column) {
        return column.title().is(Vocabulary.STATUS) && column.changes() <= 2;
    }

    /** Whether the column alternates between letters, as in A, B, A, B. Letters that do not alternate are treated as a status. */
    private boolean isLettered(ColumnSurvey column) {
        return breaks.changesEveryRow(column) && column.first().length() == 1 && !column.title().is(Vocabulary.STATUS);
    }

    private boolean alternatesLikeSensors(ColumnSurvey column, List<ColumnSurvey> free) {
        boolean changesOften = 3 * column.changes() > table.rows() && column.changes() > column.distinct();
        return breaks.changesEveryRow(column) || (changesOften && breaks.separatesValues(column, free));
    }

    /** Whether the column describes conditions during one continuous series, as recurring runs of "sunny" and "cloudy" do. */
    private boolean describesConditions(ColumnSurvey column) {
        boolean comesBackInRuns = column.changes() >= column.distinct() && 3 * column.changes() <= table.rows();
        return comesBackInRuns && breaks.isOneSeries(column);
    }

    private static OpenQuestion questionAbout(ColumnSurvey column) {
        String number = String.valueOf(column.index() + 1);
        return OpenQuestion.choice("column " + column.shown() + " may hold the names of " + column.distinct() + " sensors",
                "give --map " + number + ":sensor, or --map " + number + ":- if all rows belong to one sensor",
                List.of(new OpenQuestion.Choice("the column holds sensor names", ImportOptions.MAP, number + ":sensor"),
                        new OpenQuestion.Choice("all rows belong to one sensor", ImportOptions.MAP, number + ":-")));
    }

    private boolean isStatus(ColumnSurvey column) {
        return column.title().is(Vocabulary.STATUS) || column.steps().stream()
                .anyMatch(step -> Vocabulary.STATUS_VALUE.matcher(step.after().cell(column.index())).matches()
                        && Vocabulary.STATUS_VALUE.matcher(step.before().cell(column.index())).matches());
    }

    /**
     * Whether the column splits the rows into separate time series. That is the case if the time does not advance where the column changes.
     * It is also the case for repeating whole numbers under an id-like title, if another column holds a measurement.
     */
    private boolean splitsSeries(ColumnSurvey column) {
        if (breaks.timeStalls(column)) {
            return true;
        }
        boolean isNumberedId = column.isWholeNumbers() && IdTitle.of(column) != IdTitle.NONE && repeats(column, ColumnSurvey.MAX_IDS);
        return isNumberedId && table.columns().stream().anyMatch(other -> other != column && Measure.isKnown(other.title().text()));
    }

    private String name(List<ColumnSurvey> naming, TextRecord row) {
        return naming.size() == 1 ? cell(naming.get(0), row) : naming.stream().map(column -> cell(column, row))
                .filter(cell -> !cell.isEmpty()).collect(Collectors.joining("-"));
    }

    private String cell(ColumnSurvey column, TextRecord row) {
        String cell = row.cell(column.index());
        return cell.isEmpty() ? headings.getOrDefault(column, "") : cell;
    }

    /** Returns the id of the row's sensor. Rows must be passed in file order. */
    String of(TextRecord row) throws UnreadableFile {
        headings.replaceAll((column, above) -> cell(column, row));
        String name = columns.isEmpty() ? "" : name(columns, row);
        if (name.isEmpty()) {
            return fallback;
        }
        String key = name.length() > 4 * Ids.MAX_LENGTH ? id(name) : name;
        if (ids.size() == ColumnSurvey.MAX_IDS && !ids.containsKey(key)) {
            throw new UnreadableFile("column " + columns.get(0).shown() + " names more than " + ColumnSurvey.MAX_IDS
                    + " sensors: give --map "
                    + (columns.get(0).index() + 1) + ":- if these are row ids");
        }
        return ids.computeIfAbsent(key, this::idOfCell);
    }

    /** Converts a name to an id. A channel such as "1" gets the file's sensor id as a prefix, since other loggers have a "1" too. */
    private String idOfCell(String name) {
        boolean isChannel = name.matches("\\d{1,3}|.") && !IdTitle.of(columns.get(0)).isSure();
        return id(isChannel ? fallback + '-' + name : name);
    }

    /** Returns the id for one channel of a sensor, or the sensor's own id if {@code channel} is empty. */
    String ofChannel(String sensor, String channel) throws UnreadableFile {
        if (channelIds.size() > ColumnSurvey.MAX_IDS) {
            throw new UnreadableFile("it has more than " + ColumnSurvey.MAX_IDS + " channels: leave out " + ImportOptions.CHANNELS);
        }
        return channel.isEmpty() ? sensor : channelIds.computeIfAbsent(sensor + '-' + channel, SensorNaming::ofFile);
    }

    /**
     * Returns a valid name unchanged, and otherwise sanitizes it and adds a checksum. Live text sources derive the same id, so an import
     * extends their history, unless the name is not in Unicode NFC, or is valid and ends in '.', '_' or '-'.
     */
    private static String id(String written) {
        String name = Normalizer.normalize(written, Normalizer.Form.NFC);
        String safe = SensorIds.safe(name);
        return SensorIds.isValid(name) ? name
                : safe.substring(0, Math.min(safe.length(), Ids.MAX_LENGTH - CHECKSUM_LENGTH)) + '-' + Checksum.of(name);
    }

    /** Derives a sensor id from a file or sheet name. A checksum is added only if the name is too long or would lose letters. */
    static String ofFile(String name) {
        String plain = Normalizer.normalize(name, Normalizer.Form.NFKD).replaceAll("\\p{M}", "").replace("\u00df", "ss");
        boolean isWhole = plain.length() <= Ids.MAX_LENGTH && plain.chars().noneMatch(c -> c > 127 && Character.isLetterOrDigit(c));
        return isWhole ? SensorIds.safe(plain) : id(name);
    }
}
