package sensornet.status;

import java.time.Instant;
import java.util.Collection;
import java.util.Set;
import sensornet.feed.CommittedReading;

/** @deprecated the class of release 0.2.0; use {@link sensornet.export.RowFilter} */
@Deprecated
public record RowFilter(Set<String> sensors, Instant since, Instant until, Set<String> quantities) {
    public static RowFilter parse(Collection<String> sensors, String since, String until, Collection<String> quantities) {
        sensornet.export.RowFilter filter = sensornet.export.RowFilter.parse(sensors, since, until, quantities);
        return new RowFilter(filter.sensors(), filter.since(), filter.until(), filter.quantities());
    }

    public boolean isAll() {
        return target().isAll();
    }

    public boolean hasQuantity(String name) {
        return target().hasQuantity(name);
    }

    public String[] apply(String[] row) {
        CommittedReading some = target().apply(RowFormat.reading(row));
        return some == null ? null : RowFormat.row(some);
    }

    private sensornet.export.RowFilter target() {
        return new sensornet.export.RowFilter(sensors, since, until, quantities);
    }
}
