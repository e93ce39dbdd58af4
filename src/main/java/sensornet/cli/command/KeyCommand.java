package sensornet.cli.command;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import sensornet.cli.common.PathText;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.UsageException;
import sensornet.tls.GroupKey;

/** The {@code key} command, which generates a group key and writes it to a new file. */
public final class KeyCommand implements Subcommand {
    @Override
    public CommandSpec spec() {
        CommandSpec spec = CommandSpec.create().name("key");
        spec.addOption(OptionSpec.builder("--output").type(String.class).paramLabel("FILE")
                .description("The new file. Only its owner can read it.").build());
        // Accept and ignore these options, since a script may pass the same options to every command.
        for (String ignored : List.of("--group", "--broadcast-port", "--peer", "--data-dir")) {
            spec.addOption(OptionSpec.builder(ignored).type(String.class).hidden(true).build());
        }
        spec.usageMessage().header("Generates the key that protects a group.", "", "  java -jar peer.jar key --output group.key",
                "      copy the file to every host, and start each peer with --key-file group.key", "");
        return spec;
    }

    @Override
    public int run(ParseResult line, PrintStream out, PrintStream err) throws UsageException, IOException {
        String name = line.matchedOptionValue("--output", "");
        if (name.isBlank()) {
            throw new UsageException("key needs --output FILE, such as --output group.key");
        }
        Path file = PathText.of("--output " + name, name);
        GroupKey key = GroupKey.random();
        try {
            key.write(file);
        } catch (FileAlreadyExistsException e) {
            throw new IOException(file + " exists, and may be the key of a running group: choose another name", e);
        } catch (NoSuchFileException | AccessDeniedException e) {
            throw new IOException("cannot write " + file + ": "
                    + (e instanceof AccessDeniedException ? "permission denied; use sudo, or" : "its directory does not exist;")
                    + " choose another place", e);
        }
        out.println("Wrote " + key + " to " + file + ". Copy the file to every host, and start each peer with --key-file.");
        return OK;
    }
}
