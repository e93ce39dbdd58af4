package sensornet.cli.command;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;
import sensornet.base.json.JsonReader;
import sensornet.base.json.JsonWriter;
import sensornet.base.text.DurationText;
import sensornet.base.text.MomentText;
import sensornet.cli.common.ChangeOptions;
import sensornet.cli.common.ChangeTarget;
import sensornet.cli.common.PeerOptions;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.UsageException;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.sensor.imports.cell.DateOrder;
import sensornet.sensor.imports.plan.ImportOptions;
import sensornet.sensor.imports.send.ImportDesk;
import sensornet.sensor.imports.send.Transfer;
import sensornet.sensor.imports.undo.ImportUndo;

/** The {@code import} command. It parses the options and connects to a peer; {@link ImportRun} does the import. */
public final class ImportCommand implements Subcommand {
    private static final String DRY_RUN = "--dry-run";
    private static final String LIST = "--list";
    private static final String UNDO = "--undo";
    private static final int TIMEOUT_MS = 60_000;

    /** Connects to the peer that will record the imported rows. */
    @FunctionalInterface
    interface Connector {
        Transfer.Desk connect(ParseResult line) throws UsageException, IOException;
    }

    /**
     * @param desk the connection to the peer, or null if no peer was found
     * @param failure why no peer could be reached, or null on success
     */
    private record Connection(Transfer.Desk desk, ImportNames names, boolean usesFahrenheit, IOException failure) {
    }

    private final Connector connector;
    private final Optional<BufferedReader> answers;
    private final Clock clock;

    public ImportCommand() {
        this(ImportCommand::connect, Optional.empty(), Clock.systemUTC());
    }

    /** @param answers if present, supplies the answers to prompts in place of the terminal */
    ImportCommand(Connector connector, Optional<BufferedReader> answers, Clock clock) {
        this.connector = connector;
        this.answers = answers;
        this.clock = clock;
    }

    private static Transfer.Desk connect(ParseResult line) throws UsageException, IOException {
        ChangeTarget target = ChangeOptions.target(line);
        return (path, body) -> {
            try {
                return target.post(path, body, TIMEOUT_MS);
            } catch (UsageException e) { // The command built this request, so a rejection is not a usage error.
                throw new IOException(e.getMessage(), e);
            }
        };
    }

    @Override
    public CommandSpec spec() {
        CommandSpec spec = CommandSpec.create().name("import")
                .addPositional(PositionalParamSpec.builder().paramLabel("FILE").arity("0..*").type(List.class)
                        .auxiliaryTypes(String.class).description("CSV, TSV, JSON or XLSX, also .gz; - is the standard input.").build())
                .addOption(flag(DRY_RUN, "Show how the file would be imported, and record nothing. Needs no running peer."))
                .addOption(text(ImportOptions.SENSOR, "ID|NAME",
                        "The sensor for rows that do not name one. Default: the name of the file."))
                .addOption(text(ImportOptions.ZONE, "ZONE", "The time zone for times that have none: Europe/Berlin, UTC, +01:00 or local."))
                .addOption(flag(DateOrder.DAY_FIRST.option(), "Read 03/04/2025 as 3 April."))
                .addOption(flag(DateOrder.MONTH_FIRST.option(), "Read 03/04/2025 as 4 March."))
                .addOption(flag(DateOrder.YEAR_FIRST.option(), "Read 25/03/04 as 4 March 2025."))
                .addOption(texts(ImportOptions.MAP, "TITLE:NAME", "What a column contains: temperature, humidity, pressure, time, sensor,"
                        + " a name such as co2_ppm, or - to leave it out. TITLE may be the column's number."
                        + " TITLE:SENSOR/NAME imports the column as a separate sensor. Repeatable."))
                .addOption(flag(ImportOptions.CHANNELS,
                        "Import each probe of a multi-probe logger as a separate sensor, named after its column."))
                .addOption(text(ImportOptions.UNIT, "C|F|K", "The unit for temperatures that have none."))
                .addOption(text(ImportOptions.DECIMAL, "point|comma", "The decimal mark, if it cannot be detected."))
                .addOption(text(ImportOptions.LONE_DASH, "minus|punctuation",
                        "What the dash in '- 20.5' means, after a label or in a table that is separated by spaces."))
                .addOption(texts(ImportOptions.NO_VALUE, "N",
                        "An additional number that means \"no value\". Use 'none' to record every number, even -9999. Repeatable."))
                .addOption(text(ImportOptions.START, "TIME", "The start time of a file without dates, such as 2025-03-01T12:00."))
                .addOption(text(ImportOptions.EVERY, "D", "The time between the rows of a file without dates, such as 10m."))
                .addOption(text(ImportOptions.SHEET, "NAME", "Only this sheet of a workbook. Default: every sheet that has readings."))
                .addOption(text(ImportOptions.HEADER, "LINE|none", "The line number of the column titles, if the wrong line was detected."))
                .addOption(text(ImportOptions.SEPARATOR, "SIGN",
                        "The cell separator: comma, semicolon, tab, bar, blank, or any single character."))
                .addOption(text(ImportOptions.ENCODING, "NAME",
                        "The encoding of a text file, such as windows-1251. UTF-8, UTF-16 and Windows-1252 are detected."))
                .addOption(text(ImportOptions.FORCED_ZONE, "ZONE", "The time zone for all written times, overriding any zone in the file."))
                .addOption(texts(ImportOptions.FACTOR, "TITLE:N",
                        "Multiply a column by N, overriding any scale in the file: 0.1 for tenths, 1 for no scaling. Repeatable."))
                .addOption(flag(LIST, "Show the imports so far, with their ids."))
                .addOption(text(UNDO, "ID|last", "Undo an import: exclude its rows from charts, exports and reports."));
        PeerOptions.addTo(spec);
        spec.usageMessage().header("Imports files from data loggers and apps.", "",
                        "  java -jar peer.jar import fridge.csv --time-zone Europe/Berlin --dry-run", "")
                .footer("", "A file's own time zone, unit and date order override --time-zone, --temperature-unit and the date options.",
                        "Rows that the group already has are skipped, so an import can be repeated.",
                        "The CSV files keep the rows even after --undo: preview the import with --dry-run first.",
                        "Exit codes: 0 done, 2 bad usage or an unanswered question, 1 anything else.");
        return spec;
    }

    private static OptionSpec flag(String name, String description) {
        return OptionSpec.builder(name).type(boolean.class).description(description).build();
    }

    private static OptionSpec text(String name, String label, String description) {
        return OptionSpec.builder(name).type(String.class).paramLabel(label).description(description).build();
    }

    private static OptionSpec texts(String name, String label, String description) {
        return OptionSpec.builder(name).type(List.class).auxiliaryTypes(String.class).paramLabel(label).description(description).build();
    }

    @Override
    public int run(ParseResult line, PrintStream out, PrintStream err) throws UsageException, IOException {
        if (Stream.of(LIST, UNDO).filter(line::hasMatchedOption).count() != (line.hasMatchedPositional(0) ? 0 : 1)) {
            throw new UsageException("give either a FILE, or --list, or --undo ID");
        }
        if (line.hasMatchedOption(LIST)) {
            out.print(ImportList.fetch(line));
            return 0;
        }
        if (!line.hasMatchedOption(UNDO)) {
            return importFiles(line, out, err);
        }
        if (line.hasMatchedOption(DRY_RUN) || line.hasMatchedOption(ImportOptions.SENSOR)) {
            throw new UsageException("--undo applies to a whole import, so omit --dry-run and --sensor:"
                    + " --list shows what each import contains");
        }
        String id = line.matchedOptionValue(UNDO, "");
        return AlarmCommand.change(line, ImportUndo.UNDO, new JsonWriter().beginObject().member("id", id), out);
    }

    private int importFiles(ParseResult line, PrintStream out, PrintStream err) throws UsageException, IOException {
        ImportPrompt prompt = new ImportPrompt(answers.or(() -> Optional.ofNullable(System.console()).map(Console::reader)
                .map(BufferedReader::new)), err);
        try (ImportRun run = new ImportRun(line.matchedPositionalValue(0, List.of()), clock, out, err)) {
            // Connect before planning only to resolve --sensor, so that a bad file otherwise fails without a search for a peer.
            Connection early = line.hasMatchedOption(ImportOptions.SENSOR) ? tryConnect(line) : null;
            run.plan(options(line, early == null ? ImportNames.NONE : early.names()), prompt);
            Connection peer = early == null ? tryConnect(line) : early;
            if (peer.failure() != null) {
                if (!line.hasMatchedOption(DRY_RUN) || peer.desk() != null) {
                    throw peer.failure();
                }
                run.showWithoutPeer(peer.failure().getMessage());
                return 0;
            }
            if (peer.usesFahrenheit()) {
                run.planForFahrenheitGroup(prompt);
            }
            run.show(peer.desk(), peer.names());
            if (line.hasMatchedOption(DRY_RUN)) {
                out.println("Dry run: nothing was recorded.");
            } else {
                run.send(peer.desk());
            }
            return 0;
        }
    }

    private Connection tryConnect(ParseResult line) throws UsageException {
        Transfer.Desk desk;
        try {
            desk = connector.connect(line);
        } catch (IOException e) {
            return new Connection(null, ImportNames.NONE, false, e);
        }
        try {
            String check = desk.post(ImportDesk.CHECK, new byte[0]);
            // The transfer starts with the same request. The response is large, so reuse it once; a retry asks the peer again.
            Queue<String> unused = new ArrayDeque<>(List.of(check));
            Transfer.Desk reusing = (path, body) -> unused.isEmpty() ? desk.post(path, body) : unused.remove();
            return new Connection(reusing, ImportNames.of(check), usesFahrenheit(check), null);
        } catch (IOException e) {
            return new Connection(desk, ImportNames.NONE, false, e);
        }
    }

    private static boolean usesFahrenheit(String check) {
        return JsonReader.read(check) instanceof Map<?, ?> answer && TemperatureScale.F.name().equals(answer.get(ImportDesk.UNIT));
    }

    private ImportOptions options(ParseResult line, ImportNames names) throws UsageException {
        ImportOptions options = ImportOptions.NONE;
        try {
            if (line.hasMatchedOption(ImportOptions.SENSOR)) {
                options = options.with(ImportOptions.SENSOR, names.id(line.matchedOptionValue(ImportOptions.SENSOR, "")));
            }
            for (String name : List.of(ImportOptions.ZONE, ImportOptions.UNIT, ImportOptions.DECIMAL, ImportOptions.LONE_DASH,
                    ImportOptions.SHEET, ImportOptions.HEADER, ImportOptions.SEPARATOR, ImportOptions.ENCODING,
                    ImportOptions.FORCED_ZONE)) {
                options = line.hasMatchedOption(name) ? options.with(name, line.matchedOptionValue(name, "")) : options;
            }
            for (String name : List.of(ImportOptions.MAP, ImportOptions.NO_VALUE, ImportOptions.FACTOR)) {
                for (String value : line.matchedOptionValue(name, List.<String>of())) {
                    options = options.with(name, value);
                }
            }
            options = line.hasMatchedOption(ImportOptions.CHANNELS) ? options.with(ImportOptions.CHANNELS, "") : options;
            if (line.hasMatchedOption(ImportOptions.START)) {
                String start = line.matchedOptionValue(ImportOptions.START, "");
                options = options.with(ImportOptions.START, MomentText.ago(start, clock.instant()).map(Instant::toString).orElse(start));
            }
            for (DateOrder order : DateOrder.values()) {
                options = line.hasMatchedOption(order.option()) ? options.with(order.option(), "") : options;
            }
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage());
        }
        String every = line.matchedOptionValue(ImportOptions.EVERY, "");
        try {
            return every.isEmpty() ? options : options.with(ImportOptions.EVERY, DurationText.parse(every).toString());
        } catch (IllegalArgumentException e) {
            throw new UsageException(ImportOptions.EVERY + ' ' + every + ' ' + e.getMessage());
        }
    }
}
