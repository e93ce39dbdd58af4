package sensornet.cli.command;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import sensornet.cli.common.Table;
import sensornet.cli.common.UsageException;
import sensornet.sensor.imports.plan.ImportOptions;
import sensornet.sensor.imports.plan.OpenQuestion;
import sensornet.sensor.imports.plan.OpenQuestions;

/** Asks the user about an ambiguity in an import file, such as its time zone, and turns the answer into an option. */
final class ImportPrompt {
    private static final int MAX_ANSWERS = 30;

    private final Optional<BufferedReader> terminal;
    private final PrintStream err;
    private int answers;

    ImportPrompt(Optional<BufferedReader> terminal, PrintStream err) {
        this.terminal = terminal;
        this.err = err;
    }

    /** @throws UsageException if no answer is available; the message names the options that resolve the questions */
    ImportOptions ask(String file, OpenQuestions open, ImportOptions options) throws UsageException, IOException {
        OpenQuestion question = open.first();
        while (terminal.isPresent() && question.hasPrompt() && answers++ < MAX_ANSWERS) {
            show(file, question);
            String answer = terminal.get().readLine();
            if (answer == null) {
                err.println();
                break;
            }
            try {
                OpenQuestion.Choice choice = choice(question, answer.strip());
                ImportOptions more = options.with(choice.option(), choice.value());
                err.println(Table.printable(("Next time, give " + choice.option() + ' ' + choice.value()).strip()));
                return more;
            } catch (IllegalArgumentException e) {
                err.println(Table.printable(e.getMessage()));
            }
        }
        throw new UsageException(Table.printable(file + ": " + open.getMessage()));
    }

    private void show(String file, OpenQuestion question) {
        err.println(Table.printable(file + ": " + question.text() + '.'));
        List<OpenQuestion.Choice> choices = question.choices();
        for (int i = 0; i < choices.size(); i++) {
            err.println("  " + (i + 1) + "  " + Table.printable(choices.get(i).label()));
        }
        err.print(prompt(question));
        err.flush();
    }

    private static String prompt(OpenQuestion question) {
        if (!question.choices().isEmpty()) {
            return "Which? ";
        }
        if (question.option().equals(ImportOptions.ZONE)) {
            return "Time zone of the logger's clock [" + ZoneId.systemDefault() + "]: ";
        }
        return "(" + question.advice() + ") " + question.option() + ' ';
    }

    private static OpenQuestion.Choice choice(OpenQuestion question, String answer) {
        if (question.choices().isEmpty()) {
            boolean isDefault = answer.isEmpty() && question.option().equals(ImportOptions.ZONE);
            return new OpenQuestion.Choice("", question.option(), isDefault ? ZoneId.systemDefault().getId() : answer);
        }
        int number = answer.matches("\\d{1,4}") ? Integer.parseInt(answer) : 0;
        if (number < 1 || number > question.choices().size()) {
            throw new IllegalArgumentException("Type a number from 1 to " + question.choices().size() + '.');
        }
        return question.choices().get(number - 1);
    }
}
