package sensornet.sensor.imports.plan;

import java.util.List;
import sensornet.sensor.imports.file.LoneDash;
import sensornet.sensor.imports.file.TextRecord;
import sensornet.sensor.source.Texts;

/**
 * A question that the user must answer because an imported file is ambiguous or lacks information.
 *
 * @param text the problem, as a sentence without a final period
 * @param advice how to solve the problem, usually by naming options
 * @param choices the answers to pick from; may be empty
 * @param option the option that takes a typed answer, or empty if no answer can be typed
 */
public record OpenQuestion(String text, String advice, List<Choice> choices, String option) {
    /** A possible answer, with the equivalent command-line option and its value. */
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

    static OpenQuestion loneDash(TextRecord line) {
        String option = ImportOptions.LONE_DASH;
        return choice("the dash before a number in line " + line.line() + ' ' + Texts.error(String.join(" ", line.cells()))
                + " may be a minus or punctuation", "give " + option + " minus or " + option + " punctuation",
                List.of(new Choice("it is a minus", option, LoneDash.MINUS.word()),
                        new Choice("it is punctuation", option, LoneDash.PUNCTUATION.word())));
    }

    /** Whether the question can be answered at an interactive prompt. */
    public boolean hasPrompt() {
        return !choices.isEmpty() || !option.isEmpty();
    }
}
