package sensornet.sensor.imports;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.dhatim.fastexcel.Workbook;

/** Fuzz target: a workbook's shared texts, a bar, and its rows. They are packed here, since a changed ZIP file fails before its XML. */
public final class WorkbookFuzz {
    private WorkbookFuzz() {
    }

    public static void fuzzerTestOneInput(byte[] input) {
        String[] parts = (new String(input, UTF_8) + '|').split("\\|", -1);
        try {
            ImportFuzz.fuzzerTestOneInput(packed(Map.of("xl/sharedStrings.xml", "<sst>" + parts[0] + "</sst>",
                    "xl/worksheets/sheet1.xml", "<worksheet><sheetData>" + parts[1] + "</sheetData></worksheet>")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] packed(Map<String, String> replaced) throws IOException {
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        try (Workbook book = new Workbook(plain, "test", "1.0")) {
            book.newWorksheet("Sheet").value(0, 0, "Time");
        }
        Path file = Files.write(Files.createTempFile("fuzz", ".xlsx"), plain.toByteArray());
        try {
            try (FileSystem zip = FileSystems.newFileSystem(file)) {
                for (Map.Entry<String, String> each : replaced.entrySet()) {
                    Files.writeString(zip.getPath(each.getKey()), each.getValue());
                }
            }
            return Files.readAllBytes(file);
        } finally {
            Files.delete(file);
        }
    }

    public static List<byte[]> seeds() {
        return List.of(("<si><t>Time</t></si><si><t>Temp (F)</t></si>|<row r='1'><c r='A1' t='s'><v>0</v></c><c r='B1' t='s'><v>1</v></c>"
                + "</row><row r='2'><c r='A2' t='d'><v>2025-03-04T10:20:30</v></c><c r='B2'><v>41</v></c></row>").getBytes(UTF_8));
    }
}
