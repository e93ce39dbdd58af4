package sensornet.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import sensornet.payload.QuantityNames;

/** @deprecated the class of release 0.2.0, unchanged; use {@link sensornet.client.RowInput} */
@Deprecated
public final class RowInput {
    private static final int FIXED = RowFormat.COLUMNS.size();
    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");

    private List<String> further = List.of();

    /** The further quantities that the last header line named. */
    public List<String> further() {
        return further;
    }

    /** The row in the form of {@link RowFormat}; null if the line is a header or a sign of life. */
    public String[] row(String line) {
        String[] fields = line.split(",", -1);
        if (fields.length < FIXED) {
            return null;
        }
        if (!NUMBER.matcher(fields[0]).matches()) {
            List<String> names = List.of(fields).subList(FIXED, fields.length);
            further = names.stream().allMatch(QuantityNames::isName) ? names : List.of();
            return null;
        }
        if (fields.length == FIXED) {
            return fields;
        }
        List<String> row = new ArrayList<>();
        for (int i = FIXED; i < Math.min(fields.length, FIXED + further.size()); i++) {
            if (!fields[i].isEmpty()) {
                row.add(further.get(i - FIXED) + "=" + fields[i]);
            }
        }
        row.sort(Comparator.comparing(field -> field.substring(0, field.indexOf('='))));
        row.addAll(0, List.of(fields).subList(0, FIXED));
        return row.toArray(String[]::new);
    }
}
