package sensornet.sensor.imports.plan;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import sensornet.sensor.imports.file.LineCount;
import sensornet.sensor.imports.file.Sheet;
import sensornet.sensor.imports.file.TableHead;
import sensornet.sensor.imports.file.TextRecord;
import sensornet.sensor.imports.file.UnreadableFile;
import sensornet.sensor.imports.send.RowSpool;
import sensornet.sensor.source.Texts;

/** Converts an imported file in two passes: the first decides what the columns mean, the second reads the rows. Not thread-safe. */
public final class FilePlanner {
    /** Wraps {@link OpenQuestions}, because a {@link Sheet.Visitor} can only throw {@link IOException}. */
    private static final class WrappedQuestions extends IOException {
        private static final long serialVersionUID = 1;

        private final OpenQuestions questions;

        WrappedQuestions(OpenQuestions questions) {
            super(questions);
            this.questions = questions;
        }
    }

    private final ImportOptions options;
    private final RowSpool spool;
    private final Instant now;
    private final Set<ColumnRule> used = new HashSet<>();
    private final Set<FactorRule> usedFactors = new HashSet<>();
    /** Supplies the partial plan of the table that was planned last. Null at first, and after a file has been converted successfully. */
    private Supplier<TablePlan> partialPlan;
    private boolean assumesCelsius;

    /** @param spool receives the readings; if a conversion throws, the spool is incomplete and must be discarded */
    public FilePlanner(ImportOptions options, RowSpool spool, Instant now) {
        this.options = options;
        this.spool = spool;
        this.now = now;
    }

    /**
     * Converts the file's tables into readings in the spool, and returns a plan for each table.
     *
     * @param name the file's name, without its directory
     * @throws UnreadableFile if the file has no readings, or exceeds a limit
     */
    public List<TablePlan> convert(String name, List<Sheet> sheets) throws IOException, OpenQuestions {
        List<SheetSurvey> surveys = choose(sheets);
        String sensor = options.sensor()
                .orElseGet(() -> SensorNaming.ofFile(name.replaceFirst("(?i)(?<=.)(?:\\.[a-z]\\w{1,5})?(?:\\.gz)?$", "")));
        List<TablePlan> plans = new ArrayList<>();
        boolean isTimeChosen = options.rules().stream().anyMatch(rule -> rule.name().equals(ColumnRule.TIME));
        for (SheetSurvey survey : surveys) {
            String own = surveys.size() == 1 ? sensor : SensorNaming.ofFile(sensor + '-' + survey.sheet().name());
            List<Sheet> series = isTimeChosen ? List.of() : SideBySide.split(survey);
            if (series.isEmpty()) {
                plans.addAll(convert(survey, own));
            }
            for (int i = 0; i < series.size(); i++) {
                plans.addAll(convert(choose(List.of(series.get(i))).get(0), SensorNaming.ofFile(own + '-' + (i + 1))));
            }
        }
        partialPlan = null;
        return plans;
    }

    /** Returns the partial plan after {@link #convert} has thrown, or empty if no table was found. */
    public Optional<TablePlan> planSoFar() {
        return Optional.ofNullable(partialPlan).map(Supplier::get);
    }

    private List<SheetSurvey> choose(List<Sheet> sheets) throws IOException, OpenQuestions {
        List<SheetSurvey> all = new ArrayList<>();
        for (Sheet sheet : sheets) {
            if (sheet.name().isEmpty() || options.sheet().map(sheet.name()::equalsIgnoreCase).orElse(true)) {
                all.add(options.headerLine().isPresent() ? SheetSurvey.of(sheet.withHeader(options.headerLine().get()))
                        : SheetSurvey.of(sheet).withFittingHeader());
            }
        }
        if (all.isEmpty() && options.sheet().isPresent()) {
            throw new OpenQuestions(List.of(OpenQuestion.choice("there is no sheet " + Texts.shown(options.sheet().get()),
                    "give --sheet with one of " + sheets.stream().map(sheet -> Texts.shown(sheet.name())).toList(), List.of())));
        }
        if (all.stream().allMatch(survey -> survey.rows() == 0)) {
            for (SheetSurvey survey : all) {
                MissingYear.refuseIfFound(survey.sheet());
            }
        }
        // A metadata sheet may also have a line with a time and a number, so prefer sheets with a titled time column.
        List<SheetSurvey> sure = all.stream().filter(survey -> survey.hasReadings() && survey.tables().get(0).timeTitle().namesTime())
                .toList();
        return !sure.isEmpty() ? sure : List.of(all.stream().filter(survey -> survey.rows() > 0)
                .max(Comparator.comparing(SheetSurvey::hasReadings).thenComparing(SheetSurvey::rows))
                .orElseThrow(() -> new UnreadableFile("it has no table of readings: rows need a time and a number; if they have both,"
                        + " describe the file's layout with "
                        + ImportOptions.SEPARATOR + " or " + ImportOptions.HEADER)));
    }

    /** Converts a sheet. On failure, reports any dates without a year as the cause, since they mislead the detection of tables. */
    private List<TablePlan> convert(SheetSurvey survey, String sensor) throws IOException, OpenQuestions {
        try {
            return convertTables(survey, sensor);
        } catch (UnreadableFile e) {
            MissingYear.refuseIfFound(List.of(survey.tables().get(0).firstRow()));
            throw e;
        }
    }

    private List<TablePlan> convertTables(SheetSurvey survey, String sensor) throws IOException, OpenQuestions {
        Map<TableHead, TableConverter> converters = new LinkedHashMap<>();
        for (TableSurvey table : survey.tables()) {
            String source = source(survey.sheet(), table.head());
            partialPlan = () -> table.outline(source);
            DashCheck.askBeforePlanning(survey.sheet(), table);
            TableConverter converter = new TableConverter(table, survey.sheet(), sensor, options, now);
            partialPlan = () -> converter.plan(source, table.outline(source).notes());
            converter.requireAnswers();
            converters.put(table.head(), converter);
        }
        LineCount others = walk(survey, converters);
        if (converters.values().stream().allMatch(converter -> converter.readings() == 0)) {
            throw new UnreadableFile("it has no readings: " + String.join("; ", converters.values().iterator().next().leftOut()));
        }
        List<String> notes = new ArrayList<>(survey.sheet().notes());
        others.sentence("other line", "ignored").ifPresent(notes::add);
        List<TablePlan> plans = new ArrayList<>();
        converters.forEach((head, converter) -> {
            assumesCelsius |= converter.assumesCelsius();
            used.addAll(converter.usedRules());
            options.factors().stream().filter(converter::uses).forEach(usedFactors::add);
            plans.add(converter.plan(source(survey.sheet(), head), plans.size() + 1 < converters.size() ? List.of() : notes));
        });
        return plans;
    }

    private static String source(Sheet sheet, TableHead head) {
        return sheet.format() + (sheet.name().isEmpty() ? "" : ", sheet " + Texts.shown(sheet.name()))
                + (head.line() == 0 ? "" : ", header in line " + head.line());
    }

    /** Converts the sheet's rows, and returns the count of ignored lines. Remarks above the first table are not counted. */
    private LineCount walk(SheetSurvey survey, Map<TableHead, TableConverter> converters) throws IOException, OpenQuestions {
        LineCount others = new LineCount();
        long header = survey.tables().get(0).head().line();
        try {
            survey.sheet().walk(survey.timed(), new Sheet.Visitor() {
                private TableHead head;
                private TableConverter converter;
                private boolean hasBegun;

                @Override
                public void row(TableHead table, TextRecord row) throws IOException {
                    converter = table == head ? converter : converters.get(table);
                    head = table;
                    if (converter == null) {
                        others.add(row);
                        return;
                    }
                    hasBegun = true;
                    try {
                        converter.convert(row, spool);
                    } catch (OpenQuestions e) {
                        throw new WrappedQuestions(e);
                    }
                }

                @Override
                public void other(TextRecord line) {
                    if (hasBegun || (header > 0 && line.line() > header)) {
                        others.add(line);
                    }
                }
            });
        } catch (WrappedQuestions e) {
            throw e.questions;
        }
        return others;
    }

    /** Whether any file so far has a temperature that was taken as °C only for lack of a unit. */
    public boolean assumesCelsius() {
        return assumesCelsius;
    }

    /** Returns the {@code --map} and {@code --factor} rules that have matched no column in any file so far, except {@code --map *}. */
    public List<ColumnRule> unusedRules() {
        Stream<ColumnRule> factors = options.factors().stream().filter(rule -> !usedFactors.contains(rule))
                .map(rule -> new ColumnRule(rule.title(), "", ""));
        return Stream.concat(options.rules().stream().filter(rule -> !rule.title().equals(ColumnRule.OTHERS)
                && used.stream().noneMatch(other -> other.title().equals(rule.title()))), factors).toList();
    }
}
