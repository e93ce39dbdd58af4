package sensornet.cli.common;

import java.io.IOException;
import java.io.PrintStream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/**
 * A command other than running a peer: one word after {@code java -jar peer.jar}. Those of other packages are found as services,
 * so that a jar can leave them out.
 */
public interface Subcommand {
    /** The exit code of success. */
    int OK = 0;

    /** Its name, options, parameters and help; a new object at each call. {@link sensornet.cli.Subcommands} adds {@code --help}. */
    CommandSpec spec();

    /**
     * Runs it, with data on {@code out} and messages on {@code err}.
     *
     * @return the exit code
     * @throws UsageException wrong usage: one line, exit code 2
     * @throws IOException it failed: its message becomes one line, exit code 1
     */
    int run(ParseResult line, PrintStream out, PrintStream err) throws UsageException, IOException;

    /** Throws as {@link #run} would for wrong options, and has no other effect. An upgrade calls it for commands that run as services. */
    default void check(ParseResult line) throws UsageException, IOException {
    }
}
