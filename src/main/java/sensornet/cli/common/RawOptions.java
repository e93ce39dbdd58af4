package sensornet.cli.common;

import java.io.File;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import sensornet.cli.common.ArgumentFile.Word;
import sensornet.monitor.notify.NotifySettings;
import sensornet.monitor.notify.channel.NotificationService;
import sensornet.replication.store.directory.LoadedOptions;

/**
 * The options as text, from three layers: the command line replaces argument files, and these replace the environment. The
 * position of an {@code @file} on the line does not matter. Knows the source of each value, so that a message shows the text
 * that the user has to change.
 */
public final class RawOptions {

    /**
     * One value.
     *
     * @param shown as the user wrote it, such as {@code --port 7}, {@code PEER_PORT=7} or {@code --port 7 (@lan.args:3)}
     * @param from where it came from, in words
     */
    public record Value(String text, String shown, String from) {
    }

    private static final String COMMAND_LINE = "command line";
    private static final String PEER = "peer";
    /** Word processors and web pages make one long dash of two hyphens. */
    private static final Pattern LONG_DASH = Pattern.compile("^[\u2010-\u2015\u2212]+-?");

    private final Map<Opt, List<Value>> values = new EnumMap<>(Opt.class);
    private final List<String> unknownVariables = new ArrayList<>();
    private boolean help;
    private boolean version;
    private boolean printConfig;

    private final Predicate<String> isCommand;
    private final Map<String, String> environment;

    private RawOptions(Predicate<String> isCommand, Map<String, String> environment) {
        this.environment = environment;
        this.isCommand = isCommand;
    }

    /** @throws UsageException with one line */
    public static RawOptions read(List<String> args, Map<String, String> environment) throws UsageException {
        return read(args, environment, word -> false);
    }

    /** @param isCommand for the advice on a word that stands among the options */
    public static RawOptions read(List<String> args, Map<String, String> environment, Predicate<String> isCommand) throws UsageException {
        List<Word> files = new ArrayList<>();
        List<Word> line = new ArrayList<>();
        for (String arg : args) {
            if (ArgumentFile.isFile(arg)) {
                files.addAll(ArgumentFile.read(arg.substring(1)));
            } else {
                line.add(new Word(ArgumentFile.unescaped(arg), COMMAND_LINE));
            }
        }
        RawOptions options = new RawOptions(isCommand, environment);
        options.readEnvironment();
        options.readArguments(files);
        options.readArguments(line);
        return options;
    }

    /** The value, its default, or null. */
    public Value value(Opt opt) {
        List<Value> all = values(opt);
        return all.isEmpty() ? null : all.get(all.size() - 1);
    }

    /** All values of a repeatable option in their order; otherwise the default, if there is one. */
    public List<Value> values(Opt opt) {
        List<Value> given = values.get(opt);
        if (given != null) {
            return given;
        }
        return opt.byDefault == null ? List.of() : List.of(new Value(opt.byDefault, opt.flag + " " + opt.byDefault, "default"));
    }

    public boolean isGiven(Opt opt) {
        return values.containsKey(opt);
    }

    /** As if it had not been given. A forgotten key or keystore becomes {@code none}, or a network would be refused for lacking one. */
    public void forget(Opt opt) {
        values.remove(opt);
        if (opt == Opt.KEY_FILE || opt == Opt.TLS_KEYSTORE) {
            values.putIfAbsent(Opt.KEY_FILE, List.of(new Value(Opt.NO_KEY, Opt.NO_KEY, "default")));
        }
    }

    /** @param secrets the files whose contents the peer reads only at startup */
    LoadedOptions loaded(List<File> secrets) {
        List<String> overridden = values.keySet().stream().filter(this::isOverridden).map(Opt::variable).toList();
        return new LoadedOptions(environment, overridden, secrets);
    }

    private boolean isOverridden(Opt opt) {
        return !values(opt).stream().map(Value::text).toList().equals(ofVariable(opt, environment.getOrDefault(opt.variable(), "")));
    }

    public boolean help() {
        return help;
    }

    public boolean version() {
        return version;
    }

    /** Whether to show all values instead of running. */
    public boolean printConfig() {
        return printConfig;
    }

    /** {@code PEER_...} variables that do not belong to an option: probably misspelt. */
    public List<String> unknownVariables() {
        return unknownVariables;
    }

    private void readEnvironment() {
        for (Opt opt : Opt.values()) {
            String name = opt.variable();
            String given = environment.getOrDefault(name, "");
            String text = given.strip();
            if (!text.isEmpty()) {
                values.put(opt, ofVariable(opt, given).stream()
                        .map(p -> new Value(p, name + "=" + opt.show(opt == Opt.NOTIFY ? p : text), "environment " + name)).toList());
            }
        }
        for (String name : new TreeSet<>(environment.keySet())) {
            if (name.startsWith("PEER_") && Arrays.stream(Opt.values()).noneMatch(o -> o.variable().equals(name))) {
                unknownVariables.add(name);
            }
        }
    }

    /** The values in the text of an environment variable. */
    public static List<String> ofVariable(Opt opt, String text) {
        if (text.isBlank()) {
            return List.of();
        }
        return opt == Opt.NOTIFY && text.indexOf('\n') < 0 ? NotifySettings.split(text)
                : opt.isRepeatable() ? parts(text) : List.of(text.strip());
    }

    /** One value a line if the text has line ends; otherwise commas separate them. A command that contains a comma needs lines. */
    private static List<String> parts(String text) {
        return text.indexOf('\n') >= 0 ? text.lines().map(String::strip).filter(l -> !l.isEmpty()).toList()
                : Arrays.stream(text.split(",", -1)).map(String::strip).toList();
    }

    private void readArguments(List<Word> words) throws UsageException {
        ParseResult result;
        try {
            result = new CommandLine(spec()).setExpandAtFiles(false).parseArgs(words.stream().map(Word::text).toArray(String[]::new));
        } catch (CommandLine.UnmatchedArgumentException e) {
            throw new UsageException(unknown(e, words, isCommand));
        } catch (CommandLine.MissingParameterException e) {
            String option = e.getMissing().get(0) instanceof OptionSpec o ? o.longestName() : "";
            throw new UsageException(firstLine(e) + inFile(places(option, words)));
        } catch (CommandLine.ParameterException e) {
            throw new UsageException(firstLine(e));
        }
        help |= result.hasMatchedOption("--help");
        version |= result.hasMatchedOption("--version");
        printConfig |= result.hasMatchedOption("--print-config");
        for (Opt opt : Opt.values()) {
            if (result.hasMatchedOption(opt.flag)) {
                List<String> texts = result.matchedOption(opt.flag).stringValues();
                if (opt == Opt.PEER_ID && texts.size() > 1) {
                    throw new UsageException(opt.flag + " is given " + texts.size() + " times, " + String.join(" and ", texts)
                            + ": a peer has only one id");
                }
                if (opt == Opt.PING && texts.size() > 1) {
                    throw new UsageException(opt.flag + " is given " + texts.size() + " times: a peer calls only one URL");
                }
                List<String> places = places(opt.flag, words);
                values.put(opt, IntStream.range(0, texts.size()).mapToObj(i -> new Value(texts.get(i),
                        opt.flag + " " + opt.show(texts.get(i)) + inFile(places.subList(i, places.size())), places.get(i))).toList());
            }
        }
    }

    /** Where the option stands, each time that it does. */
    private static List<String> places(String flag, List<Word> words) {
        return words.stream().filter(w -> w.text().equals(flag) || w.text().startsWith(flag + "=")).map(Word::place).toList();
    }

    /** The first of the places, if the user has to be told. */
    private static String inFile(List<String> places) {
        return places.isEmpty() || places.get(0).equals(COMMAND_LINE) ? "" : " (" + places.get(0) + ")";
    }

    private static String firstLine(CommandLine.ParameterException e) {
        return withoutSecrets(e.getMessage().lines().findFirst().orElse("the arguments cannot be read"));
    }

    /** A URL of --notify that has lost its option, by a typing error, still holds its token. */
    private static String withoutSecrets(String text) {
        return text.replaceFirst("(?s)(://|\\b" + NotificationService.anyCommandPrefix() + ").*", "$1****");
    }

    /**
     * Says what is wrong with the first argument that does not belong there.
     *
     * @param words all arguments, if some may come from files
     */
    public static String unknown(CommandLine.UnmatchedArgumentException e, List<Word> words, Predicate<String> isCommand) {
        String first = e.getUnmatched().get(0);
        String place = inFile(words.stream().filter(w -> w.text().equals(first)).map(Word::place).toList());
        String option = LONG_DASH.matcher(first).replaceFirst("--");
        CommandSpec spec = e.getCommandLine().getCommandSpec();
        if (!option.startsWith("-") && !spec.subcommands().isEmpty()) {
            return "unknown command '" + withoutSecrets(first) + "': the commands of " + spec.name() + " are "
                    + String.join(", ", spec.subcommands().keySet());
        }
        if (!option.startsWith("-")) {
            String usual = "a value must follow its option"
                    + (spec.positionalParameters().isEmpty() ? "" : ", and a name or text with spaces needs quotes");
            return "unexpected argument '" + withoutSecrets(first) + "'" + place + ": "
                    + (isCommand.test(first) ? "a command must be the first word, before all options" : usual);
        }
        String similar = Similar.to(option.replaceFirst("=.*", ""), spec.optionsMap().keySet());
        return "unknown option " + withoutSecrets(first) + place + (similar.isEmpty() ? "" : ": " + similar);
    }

    /** Every value is text for picocli, and {@link ConfigReader} checks it: so all messages have one style. */
    public static CommandSpec spec() {
        CommandSpec spec = CommandSpec.create().name(PEER);
        for (Opt opt : Opt.values()) {
            spec.addOption(option(opt).build());
        }
        spec.addOption(OptionSpec.builder("--print-config")
                .description("Show each option's value and where it came from, and exit.").build());
        spec.addOption(OptionSpec.builder("-h", "--help").usageHelp(true).description("Show this help and exit.").build());
        spec.addOption(OptionSpec.builder("-V", "--version").versionHelp(true).description("Show the version and exit.").build());
        return spec;
    }

    public static OptionSpec.Builder option(Opt opt) {
        OptionSpec.Builder option = OptionSpec.builder(opt.flag).type(List.class).auxiliaryTypes(String.class)
                .description(opt.help + (opt.byDefault == null || opt.isSwitch() ? "" : " Default: " + opt.byDefault + "."));
        // A switch can have a value, so that --fsync=false can override the environment.
        return opt.isSwitch() ? option.arity("0..1").fallbackValue("true").paramLabel("true|false") : option.arity("1").paramLabel(opt.label);
    }
}
