package sensornet.monitor.export;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.zip.Deflater;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import sensornet.monitor.catalog.Note;

/** Writes a table as XLSX, with real dates and numbers. Text is stored as text, so it never becomes a formula. */
final class XlsxTable implements TableSink {
    /** Excel's size limits, minus the header row and the time column. */
    static final int MAX_ROWS = Worksheet.MAX_ROWS - 1;
    static final int MAX_COLUMNS = Worksheet.MAX_COLS - 1;
    private static final int CELLS_IN_MEMORY = 10_000;
    /** The spreadsheet date serial number of 1 January 1970. */
    private static final int EPOCH_DAY = 25_569;
    /** The serial number of 1 March 1900. Earlier dates are written as text, since spreadsheets do not support them consistently. */
    private static final int FIRST_DAY = 61;
    private static final String SECONDS = "yyyy-mm-dd hh:mm:ss";
    private static final int TIME_WIDTH = 20;
    private static final int MAX_WIDTH = 50;

    private final Workbook book;
    private final Worksheet sheet;
    private final ZoneId zone;
    private final int rowsInMemory;
    private int row;

    XlsxTable(OutputStream out, List<String> titles, ZoneId zone) {
        this.zone = zone;
        book = new Workbook(out, "Sensornet", null);
        book.setCompressionLevel(Deflater.BEST_SPEED);
        sheet = book.newWorksheet("Readings");
        rowsInMemory = Math.max(1, CELLS_IN_MEMORY / (titles.size() + 1));
        sheet.freezePane(1, 1);
        title(0, "time", TIME_WIDTH);
        for (int i = 0; i < titles.size(); i++) {
            title(i + 1, titles.get(i), Math.min(MAX_WIDTH, titles.get(i).length() + 2));
        }
    }

    private void title(int column, String text, int width) {
        sheet.value(0, column, text);
        sheet.style(0, column).bold().set();
        sheet.width(column, width);
    }

    @Override
    public void row(Instant time, List<String> cells) throws IOException {
        if (++row > MAX_ROWS) {
            throw new IOException("the history changed during the export, and the table no longer fits into a sheet");
        }
        time(sheet, row, 0, time);
        for (int i = 0; i < cells.size(); i++) {
            if (!cells.get(i).isEmpty()) {
                sheet.value(row, i + 1, Double.valueOf(cells.get(i)));
            }
        }
        if (row % rowsInMemory == 0) {
            sheet.flush();
        }
    }

    /** Writes a time cell in local time, because spreadsheet dates have no time zone. */
    private void time(Worksheet in, int r, int column, Instant time) {
        long local = time.toEpochMilli() + zone.getRules().getOffset(time).getTotalSeconds() * 1_000L;
        double day = EPOCH_DAY + (double) local / Intervals.DAY;
        if (day < FIRST_DAY) {
            in.value(r, column, CellText.time(time, zone, false));
        } else {
            in.value(r, column, day);
            in.style(r, column).format(SECONDS).set();
        }
    }

    /** Adds a second sheet with the time zone and the sensors' notes, and completes the workbook. */
    void finish(List<NamedSensor> sensors, boolean withStatistics) throws IOException {
        sheet.finish();
        Worksheet notes = book.newWorksheet("Notes");
        notes.value(0, 0, "Times are in the time zone " + zone.getId() + "." + (!withStatistics ? ""
                : " A mean counts each reading once. A time-mean is weighted by time, as in the report."));
        List<String> titles = List.of("sensor", "from", "to", "excluded", "by", "note");
        int r = 2;
        for (int i = 0; i < titles.size(); i++) {
            notes.value(r, i, titles.get(i));
            notes.style(r, i).bold().set();
            notes.width(i, TIME_WIDTH);
        }
        for (NamedSensor sensor : sensors) {
            for (Note note : sensor.notes()) {
                notes.value(++r, 0, sensor.name());
                time(notes, r, 1, Instant.ofEpochMilli(note.from()));
                time(notes, r, 2, Instant.ofEpochMilli(note.to()));
                notes.value(r, 3, note.excludes() ? "yes" : "no");
                notes.value(r, 4, note.author());
                notes.value(r, 5, note.text());
                if (r % (CELLS_IN_MEMORY / titles.size()) == 0) {
                    notes.flush();
                }
            }
        }
        book.finish();
    }
}
