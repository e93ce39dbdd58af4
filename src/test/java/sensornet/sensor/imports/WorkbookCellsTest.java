package sensornet.sensor.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.dhatim.fastexcel.Workbook;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.sensor.imports.file.UnreadableFile;

/** Workbooks that the library cannot read by itself. */
@Tag("long")
class WorkbookCellsTest {
    private static final String TITLES = "<si><t>Time</t></si><si><r><t>Temp </t></r><r><t>(\u00b0F)</t></r><rPh><t>max</t></rPh></si>";

    @TempDir
    Path directory;

    private Path workbook(String moreTexts, String timeCell) throws IOException {
        return workbook(directory, moreTexts, timeCell);
    }

    static Path workbook(Path directory, String moreTexts, String timeCell) throws IOException {
        Path file = directory.resolve("lab.xlsx");
        try (OutputStream out = Files.newOutputStream(file); Workbook book = new Workbook(out, "test", "1.0")) {
            book.newWorksheet("Sheet").value(0, 0, "Time");
        }
        try (FileSystem zip = FileSystems.newFileSystem(file)) {
            Files.writeString(zip.getPath("xl/sharedStrings.xml"), "<sst>" + TITLES + moreTexts + "</sst>");
            Files.writeString(zip.getPath("xl/worksheets/sheet1.xml"), "<worksheet xmlns='urn:a' xmlns:x='urn:b'><sheetData>"
                    + "<row r='1' x:dy='1'><c r='A1' t='s'><v>0</v></c><c r='B1' t='s'><v>1</v></c></row><row r='2'>" + timeCell
                    + "<c r='B2'><v>41</v></c></row></sheetData></worksheet>");
        }
        return file;
    }

    @Test
    void iso8601DateCellIsImportedInTheGivenTimeZone() throws Exception {
        assertEquals(List.of("lab|2025-03-04T09:20:30Z|5.00||"),
                Imported.of(workbook("", "<c r='A2' t='d'><v>2025-03-04T10:20:30</v></c>"), List.of("--time-zone=+01:00")).lines());
    }

    private Path workbookWithNotes(int columns, boolean hasIsoDates) throws IOException {
        Path file = workbook("<si><t>" + "x".repeat(31_000) + "</t></si><si><t>Note</t></si><si><t>41</t></si>", "");
        StringBuilder rows = new StringBuilder("<row r='1'><c t='s'><v>0</v></c><c t='s'><v>1</v></c><c t='s'><v>3</v></c></row>");
        for (int minute = 10; minute < 60; minute++) {
            rows.append("<row r='" + (minute - 8) + "'><c t='" + (hasIsoDates ? "d" : "str") + "'><v>2025-03-04T10:" + minute
                    + ":00Z</v></c><c t='s'><v>4</v></c>" + "<c t='s'><v>2</v></c>".repeat(columns) + "</row>");
        }
        try (FileSystem zip = FileSystems.newFileSystem(file)) {
            Files.writeString(zip.getPath("xl/worksheets/sheet1.xml"), "<worksheet><sheetData>" + rows + "</sheetData></worksheet>");
        }
        return file;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rowThatExceedsTheLengthLimitOnceSharedStringsAreExpandedIsRefused(boolean hasIsoDates) throws IOException {
        Path file = workbookWithNotes(20, hasIsoDates);
        String refusal = assertThrows(UnreadableFile.class, () -> Imported.of(file, List.of())).getMessage();
        assertTrue(refusal.contains("line 2 of sheet 'Sheet' is longer than 65536"), refusal);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void longNoteInEveryRowIsAccepted(boolean hasIsoDates) throws Exception {
        assertEquals(50, Imported.of(workbookWithNotes(1, hasIsoDates), List.of()).rows().size());
    }
}
