package sensornet.cli.command;

import java.time.Instant;
import java.util.Map;
import sensornet.cli.common.Table;
import sensornet.sensor.imports.plan.TablePlan;
import sensornet.sensor.imports.send.SensorTally;
import sensornet.sensor.imports.send.Transfer;

/** Formats an import's plan as text. */
final class ImportReport {
    private static final int MAX_TITLE = 44;
    private static final int MAX_SENSORS = 200;

    private ImportReport() {
    }

    static String rows(long count) {
        return count + (count == 1 ? " row" : " rows");
    }

    static String of(String file, TablePlan plan) {
        Table table = new Table(">#", "COLUMN", "BECOMES", ">LOWEST", ">HIGHEST", "LEFT OUT");
        for (TablePlan.Line line : plan.columns()) {
            String title = line.title().length() > MAX_TITLE ? line.title().substring(0, MAX_TITLE - 3) + "..." : line.title();
            table.row(line.number(), title, line.becomes(), line.lowest(), line.highest(), line.leftOut());
        }
        StringBuilder text = new StringBuilder(Table.printable(file + ": " + plan.source() + ", " + rows(plan.rows()))).append('\n');
        text.append(Table.printable("Times: " + plan.time())).append('\n').append(table);
        plan.notes().forEach(note -> text.append("Note: ").append(Table.printable(note)).append('\n'));
        return text.toString();
    }

    /** @param isChecked whether a peer has reported which of the rows are already recorded */
    static String of(Transfer transfer, boolean isChecked, ImportNames names) {
        Table table = new Table("SENSOR", "FIRST", "LAST", isChecked ? ">NEW" : ">ROWS", ">KNOWN", ">REPEATED");
        transfer.sensors().entrySet().stream().limit(MAX_SENSORS).forEach(each -> {
            SensorTally tally = each.getValue();
            table.row(names.label(each.getKey()), Instant.ofEpochMilli(tally.first()), Instant.ofEpochMilli(tally.last()),
                    tally.fresh(), isChecked ? String.valueOf(tally.known()) : "?", tally.repeated());
        });
        StringBuilder text = new StringBuilder(table.toString());
        if (transfer.sensors().size() > MAX_SENSORS) {
            text.append("... and ").append(transfer.sensors().size() - MAX_SENSORS).append(" more sensors\n");
        }
        transfer.sensors().entrySet().stream().filter(each -> each.getValue().others() > 0).limit(MAX_SENSORS).forEach(each ->
                text.append("Warning: ").append(Table.printable(names.label(each.getKey())))
                        .append(" already has other rows in the file's time range (count: ")
                        .append(each.getValue().others()).append("). If the file is from another sensor, give --sensor\n"));
        long clashing = transfer.sensors().values().stream().mapToLong(SensorTally::clashing).sum();
        if (clashing > 0) {
            String first = transfer.sensors().entrySet().stream().filter(each -> each.getValue().clashing() > 0).map(Map.Entry::getKey)
                    .findFirst().orElseThrow();
            text.append("Note: for ").append(rows(clashing)).append(", the sensor has different values with the same timestamp."
                    + " Both values are kept (first affected sensor: ")
                    .append(first).append("). If these are different sensors, give --sensor or --map TITLE:sensor\n");
        }
        if (transfer.expiring() > 0) {
            text.append("Note: the group's --keep-for will expire ").append(rows(transfer.expiring())).append(" older than ")
                    .append(transfer.keepForMs() % 86_400_000 == 0 ? transfer.keepForMs() / 86_400_000 + "d"
                    : transfer.keepForMs() / 1000 + "s")
                    .append(". These rows may remain until today's readings expire. After that, only a peer with --archive has them\n");
        }
        return text.toString();
    }
}
