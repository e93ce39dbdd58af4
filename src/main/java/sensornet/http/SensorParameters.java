package sensornet.http;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import sensornet.model.payload.Ids;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.query.CsvReadings;

/** Resolves the {@code sensor} parameters of {@code /readings} to ids, since rows contain ids but no names. */
record SensorParameters(Catalog catalog, CsvReadings files) {
    List<String> ids(List<String> typed) throws IOException {
        List<String> ids = new ArrayList<>();
        for (String word : typed) {
            List<String> named = idsOfName(word);
            ids.addAll(named);
            if (Ids.isId(word)) {
                ids.add(word); // A stream may follow a sensor before its first reading.
            } else if (named.isEmpty()) {
                throw new Query.Refused("sensor must be the id or name of a sensor, but is '" + Query.shown(word) + "'");
            }
        }
        return ids;
    }

    /** Returns nothing for an existing id, which selects only its own rows even if it is also a name. */
    private List<String> idsOfName(String word) throws IOException {
        List<String> named = catalog.names().containsKey(word) ? List.of() : catalog.resolve(word, List.of());
        return named.isEmpty() || files.sensors().contains(word) ? List.of() : named;
    }
}
