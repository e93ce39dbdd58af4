package sensornet.cli.setup;

import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** Offers the monthly drill, when the first host is set up. */
final class SetupDrill {
    private static final String QUESTION = "Test each phone with a drill on the first Monday of the month at 12:00?";

    private SetupDrill() {
    }

    /** Returns the command that schedules the drill, if the user wants one. Asks only at a terminal, so as not to break scripts. */
    static Optional<List<String>> offer(HostOptions options, Prompter prompter) throws IOException {
        boolean hasButtons = HostChannels.all(options).stream().anyMatch(channel -> channel.sender().traits().hasButtons());
        if (!hasButtons || !prompter.isOnTerminal() || !prompter.agrees(QUESTION, true)) {
            return Optional.empty();
        }
        return Optional.of(List.of("drill", "set", "monthly Mon 12:00 " + ZoneId.systemDefault().getId()));
    }
}
