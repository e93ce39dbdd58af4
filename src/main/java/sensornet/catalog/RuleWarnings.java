package sensornet.catalog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import sensornet.alarm.Rule;
import sensornet.alarm.SensorNames;

/** What a change of the catalog does to the alarm rules. A new name must not leave a freezer unwatched without a word. */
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

    /** Sentences, each after a line feed; empty if no rule is concerned. */
    static String of(List<Rule> rules, Collection<String> ids, Catalog before, Catalog after) {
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
                lines.add("\nThe rule '" + rule.text() + "' goes on watching " + CatalogDesk.listed(kept) + ": remove it if that is over.");
            }
            if (!lost.isEmpty()) {
                lines.add("\nWarning: the rule '" + rule.text() + "' no longer watches " + CatalogDesk.listed(lost) + ".");
            }
            if (!stopped.isEmpty()) {
                lines.add("\nThe rule '" + rule.text() + "' will report " + CatalogDesk.listed(stopped) + " as silent: remove it.");
            }
        }
        return String.join("", lines.subList(0, Math.min(MAX_LINES, lines.size())))
                + (lines.size() > MAX_LINES ? "\nThe same holds for " + (lines.size() - MAX_LINES) + " more: see alarm list." : "");
    }
}
