package sensornet.sensor.imports.file;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import javax.xml.stream.XMLStreamException;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.SheetVisibility;
import sensornet.base.file.FileChanges;
import sensornet.domain.quantity.UnitsInText;
import sensornet.sensor.imports.cell.NumericTime;
import sensornet.sensor.source.Texts;

/** Reads the visible sheets of a workbook as text: dates in ISO 8601, and numbers with the unit that their format shows. */
final class XlsxFile {
    /** The size limit in bytes for the shared strings and other parts that the library keeps in memory. Sheets are streamed. */
    private static final long MAX_IN_MEMORY = 40 << 20;
    /** Shared strings take several times their size in memory, so above this many bytes {@link PlainWorkbook} inlines them. */
    private static final long MAX_SHARED_STRINGS = 4 << 20;
    private static final long MAX_TEXT_BYTES = 4L * FileLimits.LINE;
    /** A spreadsheet stores 21.4 as 21.399999999999999, and shows 15 digits. */
    private static final MathContext SHOWN = new MathContext(15);
    private static final int DAYS_1904 = 1462;
    private static final double LAST_DAY = 2_958_465;
    /** The ids of the number formats that are built into spreadsheets. A workbook need not spell these out. */
    private static final Set<Integer> DATE_FORMATS = Set.of(14, 15, 16, 17, 22);
    private static final Set<Integer> CLOCK_FORMATS = Set.of(18, 19, 20, 21, 22, 45, 46, 47);
    private static final Set<Integer> PERCENT_FORMATS = Set.of(9, 10);

    /** How a number format displays a number: as a date, a time of day, a percentage, or with a unit. */
    private record Style(boolean date, boolean clock, boolean percent, String unit) {
        static Style of(int id, String format) {
            String code = format.replaceAll("\"[^\"]*\"|\\\\.|\\[[^]]*]|(?i)general", "").toLowerCase(Locale.ROOT);
            String literal = format.replaceAll(";.*|[#0.,\"\\\\ ]|\\[[^]]*]|(?i)general", "");
            boolean isAsianDate = (id >= 27 && id <= 36) || (id >= 50 && id <= 58);
            boolean date = DATE_FORMATS.contains(id) || isAsianDate || code.matches(".*[yd].*");
            boolean clock = CLOCK_FORMATS.contains(id) || code.matches(".*[hs].*");
            boolean percent = PERCENT_FORMATS.contains(id) || code.contains("%");
            return new Style(date, clock, percent, UnitsInText.isUnit(literal) ? ' ' + literal : "");
        }
    }

    private final Map<Integer, Style> styles = new HashMap<>();
    private boolean from1904;
    /** Whether {@code peer export} wrote the workbook. If so, its milliseconds are exact and must not be rounded. */
    private boolean isOwnExport;
    private boolean hasManyStrings;

    List<Sheet> read(Path path, ScratchFile scratch) throws IOException {
        check(path);
        try {
            try {
                return hasManyStrings ? readPlain(path, scratch) : sheets(path, scratch);
            } catch (IllegalStateException e) { // The library throws this for an unsupported cell type.
                return readPlain(path, scratch);
            }
        } catch (RuntimeException | XMLStreamException e) { // the library has no checked exception for bad XML
            throw damaged(e);
        } catch (OutOfMemoryError e) {
            throw new UnreadableFile("the workbook needs more memory: save it as CSV, or give Java more with -Xmx", e);
        }
    }

    private List<Sheet> readPlain(Path path, ScratchFile scratch) throws IOException, XMLStreamException {
        Path plain = Files.createTempFile("sensornet-import", ".xlsx");
        plain.toFile().deleteOnExit();
        try {
            PlainWorkbook.copy(path, plain);
            return sheets(plain, scratch);
        } finally {
            FileChanges.PATIENT.delete(plain);
        }
    }

    private List<Sheet> sheets(Path path, ScratchFile scratch) throws IOException {
        List<Sheet> sheets = new ArrayList<>();
        try (ReadableWorkbook book = new ReadableWorkbook(path.toFile(), new ReadingOptions(true, true))) {
            from1904 = book.isDate1904();
            for (org.dhatim.fastexcel.reader.Sheet sheet : book.getSheets().toList()) {
                if (sheet.getVisibility() == SheetVisibility.VISIBLE) {
                    CellFile cells = new CellFile(scratch);
                    try (Stream<Row> rows = sheet.openStream()) {
                        for (Iterator<Row> each = rows.iterator(); each.hasNext();) {
                            cells.add(record(each.next(), sheet.getName()));
                        }
                    }
                    sheets.add(Sheet.searched(sheet.getName(), () -> "XLSX", cells));
                }
            }
        }
        return sheets;
    }

    private static UnreadableFile damaged(Exception cause) {
        return new UnreadableFile("the workbook is damaged: open it in a spreadsheet and save it again", cause);
    }

    /** Checks the workbook's type and size. Counts the unpacked bytes, because the sizes that an archive states may be wrong. */
    private void check(Path path) throws IOException {
        try (ZipFile zip = new ZipFile(path.toFile())) {
            if (zip.getEntry("[Content_Types].xml") == null || zip.stream().noneMatch(entry -> entry.getName().startsWith("xl/"))) {
                throw new UnreadableFile("it is an archive or a document, not an XLSX workbook: unpack it, or save it as XLSX or CSV");
            }
            long all = 0;
            long inMemory = 0;
            for (ZipEntry entry : Collections.list(zip.entries())) {
                FileLimits.checkSize(all + entry.getSize(), Files.size(path));
                if (entry.getName().endsWith(".xml") || entry.getName().endsWith(".rels")) {
                    long size = measure(zip, entry, all, Files.size(path));
                    all += size;
                    hasManyStrings |= PlainWorkbook.isSharedStrings(entry) && size > MAX_SHARED_STRINGS;
                    isOwnExport |= entry.getName().equals("docProps/app.xml") && namesSensornet(zip, entry);
                    inMemory += entry.getName().matches("xl/(?:worksheets|charts|drawings)/.*|xl/calcChain.xml") ? 0 : size;
                }
            }
            if (inMemory > MAX_IN_MEMORY) {
                throw new UnreadableFile("the workbook has more than " + (MAX_IN_MEMORY >> 20) + " MiB of text: save it as CSV");
            }
        } catch (ZipException | IllegalArgumentException e) {
            throw damaged(e);
        }
    }

    private static boolean namesSensornet(ZipFile zip, ZipEntry entry) throws IOException {
        try (InputStream in = zip.getInputStream(entry)) {
            return new String(in.readNBytes(FileLimits.LINE), StandardCharsets.UTF_8).contains("<Application>Sensornet<");
        }
    }

    private static long measure(ZipFile zip, ZipEntry entry, long before, long packed) throws IOException {
        byte[] buffer = new byte[FileLimits.LINE];
        long size = 0;
        long lastTag = 0;
        try (InputStream in = zip.getInputStream(entry)) {
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                int at = n - 1;
                while (at >= 0 && buffer[at] != '<') {
                    at--;
                }
                lastTag = at < 0 ? lastTag : size + at;
                size += n;
                FileLimits.checkSize(before + size, packed);
                if (size - lastTag > MAX_TEXT_BYTES) {
                    throw new UnreadableFile("a cell is longer than " + FileLimits.LINE + " characters: remove it");
                }
            }
        }
        return size;
    }

    private TextRecord record(Row row, String sheet) throws UnreadableFile {
        List<String> cells = new ArrayList<>();
        int length = 0;
        for (Cell cell : row) {
            String text = cell == null || cell.getValue() == null ? "" : text(cell);
            length += text.length();
            if (length > FileLimits.LINE) { // Cells can share one text, so the workbook's size does not bound a row's length.
                throw new UnreadableFile("line " + row.getRowNum() + " of sheet " + Texts.shown(sheet) + " is longer than "
                        + FileLimits.LINE + " characters: shorten or remove the long texts in that row");
            }
            cells.add(text);
        }
        return TextRecord.of(row.getRowNum(), cells);
    }

    private String text(Cell cell) {
        if (!(cell.getValue() instanceof BigDecimal number)) {
            return cell.getValue().toString().replace('\n', ' ');
        }
        Style style = styles.computeIfAbsent(Objects.requireNonNullElse(cell.getDataFormatId(), 0),
                id -> Style.of(id, Objects.requireNonNullElse(cell.getDataFormatString(), "")));
        double days = number.doubleValue();
        boolean isTime = (style.date() || style.clock()) && days >= 0 && days <= LAST_DAY;
        return isTime ? timeText(days, style) : numberText(number, style);
    }

    /** Formats a spreadsheet time, which is a number of days. For example, 0.5 is noon without a date. */
    private String timeText(double days, Style style) {
        if (days == 1) {
            return "24:00";
        }
        LocalDateTime time = time(days + (from1904 ? DAYS_1904 : 0));
        if (days < 1) {
            return time.toLocalTime().toString();
        }
        boolean isDateOnly = !style.clock() && days % 1 == 0;
        return isDateOnly ? time.toLocalDate().toString() : time.toString();
    }

    /** Converts a day number to a time. Formulas accumulate errors, so other programs' times within 5 ms of a second are rounded. */
    private LocalDateTime time(double days) {
        LocalDateTime exact = NumericTime.ofSerial(days, 1);
        boolean isNearSecond = exact.getNano() <= 5_000_000 || exact.getNano() >= 995_000_000;
        return isNearSecond && !isOwnExport ? NumericTime.ofSerial(days, 1000) : exact;
    }

    private static String numberText(BigDecimal number, Style style) {
        BigDecimal shown = number.scale() <= 0 ? number : number.round(SHOWN).stripTrailingZeros();
        shown = style.percent() ? shown.scaleByPowerOfTen(2) : shown;
        String digits = Math.abs(shown.scale()) > SHOWN.getPrecision() ? shown.toString() : shown.toPlainString();
        return digits + (style.percent() ? "%" : style.unit());
    }
}
