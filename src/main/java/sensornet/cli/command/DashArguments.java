package sensornet.cli.command;

import picocli.CommandLine.Model.CommandSpec;

/** Lets a parameter begin with a minus, as "-80 freezer" does. */
final class DashArguments {
    private DashArguments() {
    }

    /** Allows a leading minus, unless an argument looks like an unknown option. A typo such as --udno must not become a name. */
    static CommandSpec allowedIn(CommandSpec spec) {
        return spec.preprocessor((words, command, argument, info) -> {
            command.parser().unmatchedOptionsArePositionalParams(words.stream()
                    .noneMatch(word -> word.matches("(?s)-[-A-Za-z].*") && !command.optionsMap().containsKey(word.split("=", 2)[0])));
            return false;
        });
    }
}
