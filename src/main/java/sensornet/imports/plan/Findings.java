package sensornet.imports.plan;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What the planning of one table has to tell or to ask. A step that asks goes on with any answer, so that all questions come at once. */
final class Findings {
    private final Set<String> notes = new LinkedHashSet<>();
    private final Set<OpenQuestion> questions = new LinkedHashSet<>();

    void note(String sentence) {
        notes.add(sentence);
    }

    void ask(OpenQuestion question) {
        questions.add(question);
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
