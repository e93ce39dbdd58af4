package sensornet.monitor.catalog;

import java.util.ArrayList;
import java.util.List;
import sensornet.monitor.catalog.CatalogDesk.Decision;
import sensornet.monitor.query.SensorTable.Last;
import sensornet.replication.logbook.Edit;

/**
 * Keeps a sensor's place and "What to do" text when it parts from a replaced or retired probe. These texts are stored by id, so they would
 * leave with the probe. That is right if the probe was merged by mistake, because the texts were then its own.
 */
public record Separation(Catalog catalog, List<Last> values) {
    /** Returns the rename, preceded by the edits that copy the texts to the sensor's remaining probes. */
    public Decision keepTexts(Decision rename) {
        List<Edit> names = rename.edits().stream().filter(edit -> edit.kind().equals(Catalog.NAME)).toList();
        List<String> renamed = names.stream().map(Edit::key).toList();
        if (names.stream().anyMatch(edit -> edit.fields().containsKey(Renaming.LEAVES_RETIRED))) {
            return keepTexts(rename, renamed);
        }
        if (renamed.size() != 1 || !isPredecessor(renamed.get(0))) {
            return rename;
        }
        return keepTexts(rename, catalog.ids(renamed.get(0)).stream().filter(other -> !renamed.contains(other)).toList());
    }

    private Decision keepTexts(Decision rename, List<String> remaining) {
        String id = remaining.get(0);
        String name = catalog.name(id);
        List<Edit> edits = new ArrayList<>();
        edits.addAll(copy(SensorTexts.PLACE, catalog.places(), id, remaining, name + " keeps its place"));
        edits.addAll(copy(SensorTexts.INSTRUCTION, catalog.instructions(), id, remaining, name + " keeps its \"What to do\" text"));
        edits.addAll(rename.edits());
        return new Decision(rename.text(), edits);
    }

    /** Returns whether the probe is replaced, and had the sensor's name before another probe got it. */
    private boolean isPredecessor(String id) {
        List<String> ids = catalog.ids(id);
        SensorProbes probes = new SensorProbes(catalog, values);
        return ids.indexOf(id) < ids.size() - 1 && values.stream().anyMatch(last -> last.id().equals(id) && probes.isReplaced(last));
    }

    private List<Edit> copy(String kind, SensorTexts texts, String id, List<String> remaining, String summary) {
        String text = texts.of(catalog.ids(id), catalog.name(id));
        boolean isUnaffected = text.equals(texts.of(remaining, catalog.name(id)));
        if (isUnaffected || remaining.stream().anyMatch(texts::has)) {
            return List.of();
        }
        return remaining.stream().map(other -> SensorTexts.put(kind, other, text, summary)).toList();
    }
}
