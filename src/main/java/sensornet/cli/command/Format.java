package sensornet.cli.command;

import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import sensornet.cli.common.UsageException;

/** The output formats and colours of subcommands. */
final class Format {
    private Format() {
    }

    /** {@code --format}, with these choices; the first is the default. */
    static OptionSpec option(String... words) {
        return OptionSpec.builder("--format").type(String.class).paramLabel(String.join("|", words))
                .defaultValue(words[0]).description("The output format. Default: " + words[0] + ".").build();
    }

    /** @throws UsageException it is not one of these words */
    static String of(ParseResult line, String... words) throws UsageException {
        String text = line.matchedOptionValue("--format", words[0]);
        for (String word : words) {
            if (word.equals(text)) {
                return word;
            }
        }
        throw new UsageException("--format " + text + " must be one of " + String.join(", ", words));
    }

    /** Green on a terminal, unless {@code NO_COLOR} is set. */
    static String good(String text) {
        return Ansi.AUTO.string("@|green " + text + "|@");
    }

    /** Like {@link #good}, in red: somebody should look at this. */
    static String bad(String text) {
        return Ansi.AUTO.string("@|bold,red " + text + "|@");
    }
}
