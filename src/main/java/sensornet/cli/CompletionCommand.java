package sensornet.cli;

import java.io.PrintStream;
import java.util.List;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;
import sensornet.cli.common.RawOptions;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.UsageException;

/** {@code completion}: prints the script with which bash and zsh complete options and commands. */
public final class CompletionCommand implements Subcommand {
    @Override
    public CommandSpec spec() {
        CommandSpec spec = CommandSpec.create().name("completion");
        spec.addPositional(PositionalParamSpec.builder().type(String.class).arity("0..1").paramLabel("bash|zsh")
                .description("The shell. Both use the same script.").build());
        spec.usageMessage().header("Prints the completion script for bash and zsh.", "",
                        "  alias peer='java -jar target/peer.jar'", "  source <(peer completion)", "")
                .footer("", "In zsh, first run: autoload -U +X bashcompinit && bashcompinit");
        return spec;
    }

    @Override
    public int run(ParseResult line, PrintStream out, PrintStream err) throws UsageException {
        String shell = line.matchedPositionalValue(0, "bash");
        if (!shell.equals("bash") && !shell.equals("zsh")) {
            throw new UsageException("completion does not support " + shell + ": choose bash or zsh");
        }
        CommandSpec root = RawOptions.spec();
        Subcommands.specs().forEach(s -> root.addSubcommand(s.name(), withSwitches(s)));
        out.print(AutoComplete.bash("peer", new CommandLine(withSwitches(root))));
        return OK;
    }

    /** An option that may stand without a value, such as --keep-data, becomes a switch. Otherwise the Tab key completes nothing behind it. */
    private static CommandSpec withSwitches(CommandSpec spec) {
        for (OptionSpec option : List.copyOf(spec.options())) {
            if (option.arity().min() == 0 && option.arity().max() == 1) {
                spec.remove(option);
                spec.addOption(OptionSpec.builder(option.names()).type(boolean.class).arity("0").build());
            }
        }
        return spec;
    }
}
