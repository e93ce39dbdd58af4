package sensornet.cli;

import java.io.PrintStream;
import java.util.Arrays;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;
import sensornet.cli.common.CommandWord;
import sensornet.cli.common.Subcommand;

/** {@code man}: the manual page in roff, made from the same options and texts as {@code --help}. */
public final class ManCommand implements Subcommand {
    @Override
    public CommandSpec spec() {
        CommandSpec spec = CommandSpec.create().name("man");
        spec.usageMessage().header("Prints the manual page.", "",
                "  java -jar peer.jar man > /usr/local/share/man/man1/peer.1", "      then: man peer", "");
        return spec;
    }

    @Override
    public int run(ParseResult line, PrintStream out, PrintStream err) {
        out.print(page());
        return OK;
    }

    static String page() {
        StringBuilder roff = new StringBuilder(".TH PEER 1 \"\" \"").append(escaped(PeerCommand.version())).append("\" \"\"\n");
        CommandSpec root = PeerCommand.spec();
        roff.append(".SH NAME\npeer \\- a distributed sensor system without a server\n.SH SYNOPSIS\n.B peer\n[options]\n");
        for (CommandSpec sub : Subcommands.specs()) {
            roff.append(".br\n.B peer ").append(escaped(sub.name())).append("\n[options]\n");
        }
        roff.append(".SH DESCRIPTION\n");
        preformatted(roff, root.usageMessage().header());
        roff.append(".SH OPTIONS\n");
        options(roff, root);
        roff.append(".SH COMMANDS\n");
        Subcommands.specs().forEach(sub -> command(roff, sub.name(), sub));
        roff.append(".SH ENVIRONMENT AND EXIT STATUS\n");
        preformatted(roff, PeerCommand.rules().toArray(String[]::new));
        roff.append(".SH FILES\n");
        preformatted(roff, "data/PEER_ID/SENSOR_ID.csv   the readings", "data/PEER_ID/journal         every reading in order, with checksums",
                "logs/PEER_ID_log.txt         the log");
        return roff.toString();
    }

    private static void command(StringBuilder roff, String name, CommandSpec spec) {
        roff.append(".SS ").append(escaped(name)).append('\n');
        preformatted(roff, spec.usageMessage().header());
        options(roff, spec);
        preformatted(roff, spec.usageMessage().footer());
        spec.subcommands().values().forEach(sub -> command(roff, name + " " + sub.getCommandSpec().name(), sub.getCommandSpec()));
    }

    private static void options(StringBuilder roff, CommandSpec spec) {
        for (PositionalParamSpec p : spec.positionalParameters()) {
            item(roff, p.paramLabel(), p);
        }
        for (OptionSpec o : spec.options().stream().filter(option -> !option.hidden()).toList()) {
            boolean value = o.arity().max() > 0;
            item(roff, String.join(", ", o.names()) + (value ? " " + o.paramLabel() : ""), o);
        }
    }

    private static void item(StringBuilder roff, String name, ArgSpec arg) {
        roff.append(".TP\n.B ").append(escaped(name)).append('\n');
        for (String line : String.join(" ", arg.description()).split("\n")) {
            if (line.startsWith(" ")) { // An indented line is a row of a list, which roff must not join with the next line.
                roff.append(".nf\n").append(escaped(line)).append("\n.fi\n");
            } else {
                roff.append(escaped(line)).append('\n');
            }
        }
    }

    private static void preformatted(StringBuilder roff, String... lines) {
        roff.append(".PP\n.nf\n");
        Arrays.stream(lines).forEach(l -> roff.append(escaped(CommandWord.asPeer(l))).append('\n'));
        roff.append(".fi\n");
    }

    /** In roff, a backslash begins an escape, a plain hyphen is not a minus, and a leading dot or apostrophe begins a request. */
    public static String escaped(String text) {
        String plain = text.replace("\\", "\\e").replace("-", "\\-");
        return plain.startsWith(".") || plain.startsWith("'") ? "\\&" + plain : plain;
    }
}
