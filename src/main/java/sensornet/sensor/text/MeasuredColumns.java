package sensornet.sensor.text;

import java.util.Collection;
import java.util.List;
import sensornet.domain.quantity.ColumnMeaning;

/** Picks the columns of a reading in which two probes can be told apart. */
public final class MeasuredColumns {
    private MeasuredColumns() {
    }

    /** Leaves out what a board may send with each of its probes: its status, and bare numbers such as a counter beside a measurement. */
    static List<ColumnMeaning> among(Collection<String> columns) {
        List<ColumnMeaning> measured = TextReadings.measured(columns).filter(each -> !JsonNames.isId(each.column())).toList();
        List<ColumnMeaning> sure = measured.stream().filter(TextReadings::isSurelyMeasured).toList();
        return sure.isEmpty() ? measured : sure;
    }

    /**
     * Returns the temperatures, or else the first measurement. Other columns may differ between two hosts that read one device, as the age
     * of its value does.
     */
    public static List<String> toCompareBetweenHosts(Collection<String> columns) {
        List<ColumnMeaning> measured = among(columns);
        List<String> temperatures = measured.stream().filter(ColumnMeaning::isTemperature).map(ColumnMeaning::column).toList();
        return temperatures.isEmpty() ? measured.stream().limit(1).map(ColumnMeaning::column).toList() : temperatures;
    }
}
