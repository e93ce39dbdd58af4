package sensornet.catalog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.logbook.Edit;

/**
 * Gives some probes a new name, and words what else that changes.
 *
 * @param renamed the ids that the user means
 * @param others the ids that have the name already
 */
record Renaming(Catalog catalog, List<String> renamed, List<String> others, String name) {
    Edit edit(String id) {
        Map<String, String> fields = new HashMap<>(Map.of(Catalog.NAME, name, Edit.SUMMARY, id + " is called " + name));
        if (staysRetired(id)) {
            fields.put(RetiredProbes.RETIRED, "true");
        }
        return Edit.put(Catalog.NAME, id, fields);
    }

    /** A retired probe is renamed along with its successor, since they share a history. Only naming it on its own brings it back. */
    private boolean staysRetired(String id) {
        boolean isNamedItself = renamed.contains(id) && renamed.stream().allMatch(catalog::isRetired);
        return catalog.isRetired(id) && !isNamedItself;
    }

    /** Returns lines for the response, each after a line feed. */
    String sideEffects() {
        return Stream.concat(retiredNamesakes(), lostInstructions()).map(line -> "\n" + line).collect(Collectors.joining());
    }

    private Stream<String> retiredNamesakes() {
        return others.stream().filter(catalog::isRetired).map(id -> "Warning: the probe " + id + " stays retired, and raises no alarm."
                + " If it still reports, unplug it, or its readings will count in the charts, summaries and reports of " + name + ".");
    }

    private Stream<String> lostInstructions() {
        List<String> all = Stream.concat(renamed.stream(), others.stream()).toList();
        String next = catalog.instructions().of(all, name);
        return all.stream().map(catalog::instruction).flatMap(Optional::stream).distinct().filter(text -> !text.equals(next))
                .map(text -> "Warning: the \"What to do\" text '" + text + "' no longer applies to " + name + ".");
    }
}
