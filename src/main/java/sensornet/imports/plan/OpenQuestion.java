package sensornet.imports.plan;

import java.util.List;

/**
 * Something that a file leaves open.
 *
 * @param text what is open, as a sentence without its last stop
 * @param advice which options answer it
 * @param choices the answers, if there are few
 * @param option takes an answer that is typed; empty if there is none
 */
public record OpenQuestion(String text, String advice, List<Choice> choices, String option) {
    /** An answer, and the option that says the same. */
    public record Choice(String label, String option, String value) {
    }

    public OpenQuestion {
        choices = List.copyOf(choices);
    }

    static OpenQuestion choice(String text, String advice, List<Choice> choices) {
        return new OpenQuestion(text, advice, choices, "");
    }

    static OpenQuestion zone(String text) {
        return new OpenQuestion(text, "give --time-zone, such as Europe/Berlin, UTC, +01:00 or local", List.of(), ImportOptions.ZONE);
    }

    /** Whether it can be answered at a prompt. */
    public boolean hasPrompt() {
        return !choices.isEmpty() || !option.isEmpty();
    }
}
