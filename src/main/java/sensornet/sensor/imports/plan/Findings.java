package sensornet.sensor.imports.plan;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Collects the notes and questions for the user while one table is planned. After asking, a planning step continues with a placeholder
 * answer, so that the user gets all questions at once.
 */
final class Findings {
    private final Set<String> notes = new LinkedHashSet<>();
    private final Set<OpenQuestion> questions = new LinkedHashSet<>();
    private boolean assumesCelsius;

    void note(String sentence) {
        notes.add(sentence);
    }

    void ask(OpenQuestion question) {
        questions.add(question);
    }

    void assumeCelsius() {
        assumesCelsius = true;
    }

    boolean assumesCelsius() {
        return assumesCelsius;
    }

    List<String> notes() {
        return List.copyOf(notes);
    }

    void requireAnswers() throws OpenQuestions {
        if (!questions.isEmpty()) {
            throw new OpenQuestions(List.copyOf(questions));
        }
    }
}
