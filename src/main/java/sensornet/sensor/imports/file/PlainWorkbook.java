package sensornet.sensor.imports.file;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import com.fasterxml.aalto.stax.OutputFactoryImpl;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.stream.IntStream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import javax.xml.stream.XMLStreamWriter;

/**
 * Copies an XLSX workbook, replacing shared strings and ISO dates with plain text in each cell. The XLSX library does not support ISO date
 * cells, and keeps all shared strings in memory.
 */
final class PlainWorkbook {
    /** Aalto is named here, because the jars leave the choice of the default XML parser to the program that embeds them. */
    private final XMLInputFactory parsers = new InputFactoryImpl();
    private final ScratchFile texts;
    private final long packed;
    /** The byte offset of each shared string in {@link #texts}. */
    private int[] starts = {};
    private long written;
    private long writtenBeforeRow;

    private PlainWorkbook(ScratchFile texts, long packed) {
        this.texts = texts;
        this.packed = packed;
        parsers.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    }

    static boolean isSharedStrings(ZipEntry entry) {
        return entry.getName().matches("(?i)xl/sharedStrings\\d*\\.xml");
    }

    static void copy(Path from, Path to) throws IOException, XMLStreamException {
        try (ZipFile zip = new ZipFile(from.toFile()); ScratchFile texts = new ScratchFile();
                ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(to)))) {
            PlainWorkbook book = new PlainWorkbook(texts, Files.size(from));
            out.setLevel(Deflater.BEST_SPEED);
            for (ZipEntry entry : zip.stream().filter(PlainWorkbook::isSharedStrings).toList()) {
                try (InputStream in = zip.getInputStream(entry)) {
                    book.readSharedStrings(in);
                }
            }
            for (ZipEntry entry : Collections.list(zip.entries())) {
                out.putNextEntry(new ZipEntry(entry.getName()));
                try (InputStream in = zip.getInputStream(entry)) {
                    if (entry.getName().matches("xl/worksheets/[^/]*\\.xml")) {
                        book.copySheet(in, out);
                    } else if (entry.getName().matches(".*\\.(?:xml|rels)")) {
                        in.transferTo(out); // Copying the shared strings is harmless: the library loads them only if a cell refers to one.
                    }
                }
            }
        }
    }

    private void readSharedStrings(InputStream in) throws IOException, XMLStreamException {
        XMLStreamReader xml = parsers.createXMLStreamReader(in);
        IntStream.Builder offsets = IntStream.builder();
        StringBuilder text = new StringBuilder();
        boolean isPhonetic = false;
        while (xml.hasNext()) {
            boolean isStart = xml.next() == XMLStreamConstants.START_ELEMENT;
            String name = xml.hasName() ? xml.getLocalName() : "";
            if (name.equals("rPh")) {
                isPhonetic = isStart;
            } else if (name.equals("t") && isStart && !isPhonetic && text.length() < FileLimits.LINE) {
                text.append(xml.getElementText());
            } else if (name.equals("si") && !isStart) {
                offsets.add(texts.out().size());
                texts.write(text.toString());
                text.setLength(0);
            }
        }
        texts.end();
        starts = offsets.build().toArray();
    }

    private void copySheet(InputStream in, OutputStream out) throws IOException, XMLStreamException {
        XMLStreamReader xml = parsers.createXMLStreamReader(in);
        XMLStreamWriter copy = new OutputFactoryImpl().createXMLStreamWriter(out, "UTF-8");
        String type = "";
        while (xml.hasNext()) {
            xml.next();
            if (xml.isStartElement()) {
                if (xml.getLocalName().equals("row")) {
                    writtenBeforeRow = written;
                }
                boolean isCell = xml.getLocalName().equals("c");
                type = isCell ? String.valueOf(xml.getAttributeValue(null, "t")) : type;
                boolean becomesText = type.equals("s") || type.equals("d");
                copy.writeStartElement(xml.getLocalName());
                for (int i = 0; i < xml.getAttributeCount(); i++) {
                    String name = xml.getAttributeLocalName(i);
                    copy.writeAttribute(name, isCell && becomesText && name.equals("t") ? "str" : xml.getAttributeValue(i));
                }
                if (becomesText && xml.getLocalName().equals("v")) {
                    copy.writeCharacters(text(type, xml.getElementText().strip()));
                }
            }
            if (xml.isEndElement()) {
                copy.writeEndElement();
            } else if (xml.isCharacters() || xml.getEventType() == XMLStreamConstants.CDATA) {
                copy.writeCharacters(xml.getText());
            }
        }
        copy.flush();
    }

    private String text(String type, String value) throws IOException {
        if (type.equals("d") || value.isEmpty()) {
            // Spreadsheets store a bare time of day with their day zero as the date, so remove that date.
            return value.replaceFirst("^(?:1899-12-3[01])?T", "");
        }
        if (written - writtenBeforeRow > FileLimits.LINE) {
            return ""; // XlsxFile refuses this row anyway, but only after the library has loaded all of it.
        }
        String text = ScratchFile.text(texts.from(starts[Integer.parseInt(value)]));
        written += text.length();
        FileLimits.checkSize(written, packed);
        return text;
    }
}
