package sensornet.catalog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sensornet.alarm.Rule;
import sensornet.alarm.SensorNames;
import sensornet.logbook.Edit;

/** Words the warnings of the deprecated constructor of {@link CatalogDesk}. A peer compares {@link sensornet.alarm.Coverage} instead. */
final class RuleWarnings {
    private static final int MAX_LINES = 5;

    private record Names(Catalog catalog) implements SensorNames {
        @Override
        public String name(String id) {
            return catalog.name(id);
        }

        @Override
        public boolean isName(String name) {
            return !catalog.resolve(name, List.of()).isEmpty();
        }

        @Override
        public List<String> ids(String id) {
            return catalog.ids(id);
        }

        @Override
        public boolean isHidden(String id) {
            return catalog.isHidden(id);
        }
    }

    private RuleWarnings() {
    }

    private static Catalog after(Catalog before, List<Edit> edits) {
        Map<String, String> names = new LinkedHashMap<>(before.names());
        List<Hiding> hidings = new ArrayList<>(before.hidings());
        for (Edit edit : edits) {
            if (edit.kind().equals(Catalog.NAME)) {
                names.compute(edit.key(), (id, old) -> edit.fields().get(Catalog.NAME));
            } else {
                hidings.add(Hiding.of(edit.key(), Boolean.parseBoolean(edit.fields().get(Hiding.STOPS))));
            }
        }
        return new Catalog(names, hidings, List.of());
    }

    /** Sentences, each after a line feed; empty if no rule is concerned. */
    static String of(List<Rule> rules, Collection<String> ids, Catalog before, List<Edit> edits) {
        Catalog after = after(before, edits);
        SensorNames was = new Names(before);
        SensorNames is = new Names(after);
        List<String> lines = new ArrayList<>();
        for (Rule rule : rules) {
            List<String> watched = rule.isAboutHosts() ? List.of() : ids.stream().filter(id -> was.selects(rule.subject(), id)).toList();
            List<String> lost = watched.stream().filter(id -> !is.selects(rule.subject(), id))
                    .map(after::name).distinct().sorted().toList();
            List<String> stopped = watched.stream().filter(id -> is.selects(rule.subject(), id) && !before.isStopped(id)
                    && after.ids(id).stream().allMatch(after::isStopped)).map(after::name).distinct().sorted().toList();
            List<String> kept = watched.stream().filter(id -> is.selects(rule.subject(), id) && !before.isHidden(id) && after.isHidden(id))
                    .map(after::name).filter(name -> !stopped.contains(name)).distinct().sorted().toList();
            if (!kept.isEmpty()) {
                lines.add("\nWarning: the rule '" + rule.text() + "' still monitors " + CatalogDesk.listed(kept)
                        + ": remove the rule if you no longer need it.");
            }
            if (!lost.isEmpty()) {
                lines.add("\nWarning: the rule '" + rule.text() + "' no longer monitors " + CatalogDesk.listed(lost) + ".");
            }
            if (!stopped.isEmpty()) {
                lines.add("\nWarning: the rule '" + rule.text() + "' will report " + CatalogDesk.listed(stopped)
                        + " as silent: remove the rule.");
            }
        }
        return String.join("", lines.subList(0, Math.min(MAX_LINES, lines.size())))
                + (lines.size() > MAX_LINES
                        ? "\nWarning: this list of warnings omits " + (lines.size() - MAX_LINES)
                                 + " more: check the rules with peer alarm list." : "");
    }
}
