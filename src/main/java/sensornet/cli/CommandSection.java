package sensornet.cli;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/** The headings under which {@code --help} lists the commands. A command that no section names goes under {@link #OTHER}. */
enum CommandSection {
    SETUP("Setup", "setup", "set", "sensors", "key", "link"),
    DIAGNOSTICS("Status and diagnostics", "doctor", "status", "logbook", "verify"),
    ALARMS("Alarms and notifications", "alarm", "person", "drill", "summary", "instruct"),
    SENSORS("Managing sensors", "name", "place", "calibrate", "note", "hide", "retire"),
    DATA("Import and export", "tail", "export", "report", "import", "bridge"),
    OTHER("Other commands");

    private final String heading;
    private final List<String> names;

    CommandSection(String heading, String... names) {
        this.heading = heading;
        this.names = List.of(names);
    }

    /** Returns the lines of all sections. Within a section, the commands keep the given order. */
    static List<String> render(List<CommandSpec> commands) {
        List<String> lines = new ArrayList<>();
        for (CommandSection section : values()) {
            lines.add("");
            lines.add(section.heading + ":");
            for (CommandSpec command : commands) {
                if (sectionOf(command) == section) {
                    lines.add(String.format("  %-12s %s", command.name(), command.usageMessage().header()[0]));
                }
            }
        }
        return lines;
    }

    private static CommandSection sectionOf(CommandSpec command) {
        for (CommandSection section : values()) {
            if (section.names.contains(command.name())) {
                return section;
            }
        }
        return OTHER;
    }
}
