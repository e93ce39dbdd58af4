package sensornet.catalog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.logbook.Edit;

/**
 * Builds the logbook edits that rename probes, and the warnings about the side effects.
 *
 * @param renamed the ids that the user selected
 * @param others the ids that already have the new name
 */
record Renaming(Catalog catalog, List<String> renamed, List<String> others, String name) {
    Edit edit(String id) {
        Map<String, String> fields = new HashMap<>(Map.of(Catalog.NAME, name, Edit.SUMMARY, id + " is called " + name));
        if (staysRetired(id)) {
            fields.put(RetiredProbes.RETIRED, "true");
        }
        return Edit.put(Catalog.NAME, id, fields);
    }

    /**
     * Returns whether a retired probe stays retired after this rename. Renaming only retired probes puts them back in service. A probe that
     * is merely renamed along with its replacement stays retired.
     */
    private boolean staysRetired(String id) {
        boolean isNamedItself = renamed.contains(id) && renamed.stream().allMatch(catalog::isRetired);
        return catalog.isRetired(id) && !isNamedItself;
    }

    /** Returns the warnings to append to the response, each preceded by a line feed. */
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
