package sensornet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;
import sensornet.monitor.notify.channel.NotificationService;

/** Checks the headings and lists that make {@code --help} easy to scan. */
class HelpLayoutTest {
    private static final List<String> HELP = PeerCommand.usage().lines().toList();

    @Test
    void helpListsEachCommandOnceAndOnlyCompletionAndManUnderOtherCommands() {
        List<String> all = Subcommands.specs().stream().map(CommandSpec::name).sorted().toList();
        assertEquals(all, commandsFrom("Setup:"));
        assertEquals(List.of("completion", "man"), commandsFrom("Other commands:"));
    }

    private static List<String> commandsFrom(String heading) {
        return HELP.subList(HELP.indexOf(heading), HELP.indexOf("Options of a peer:")).stream()
                .filter(line -> line.startsWith("  "))
                .map(line -> line.strip().split(" ")[0])
                .sorted()
                .toList();
    }

    @Test
    void eachSensorSourceAndNotificationUrlFormatHasItsOwnLine() {
        List<String> lines = HELP.stream().map(String::strip).toList();
        for (String form : NotificationService.listOfUsages().lines().toList()) {
            assertTrue(lines.contains(form), form);
        }
        for (String source : List.of("mock ", "iio[", "hwmon[", "bluetooth[", "serial:", "listen:", "exec:", "follow:", "stdin ")) {
            assertTrue(lines.stream().anyMatch(line -> line.startsWith(source)), source);
        }
    }

    @Test
    void heartbeatsAndElectionsSectionDirectlyFollowsTheEverydaySection() {
        List<String> headings = HELP.stream().filter(line -> line.matches("\\S.*:")).toList();
        assertEquals("Heartbeats and elections:", headings.get(headings.indexOf("Everyday:") + 1));
    }
}
