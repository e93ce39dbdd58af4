package sensornet.base.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sensornet.cli.setup.QrPicture;

class TerminalTest {
    private static final String PROPERTY = "stdout.encoding";
    private static final String NATIVE_PROPERTY = "native.encoding";

    private final String encoding = System.getProperty(PROPERTY);
    private final String nativeEncoding = System.getProperty(NATIVE_PROPERTY);

    @BeforeEach
    void useAnotherEncodingThanTheTerminal() {
        System.setProperty(NATIVE_PROPERTY, "cp1251");
    }

    @AfterEach
    void restoreEncodings() {
        System.setProperty(PROPERTY, encoding);
        System.setProperty(NATIVE_PROPERTY, nativeEncoding);
    }

    @Test
    void pipeGetsUtf8InsteadOfTheSystemsEncoding() {
        System.setProperty(PROPERTY, System.getProperty(NATIVE_PROPERTY));
        assertEquals(StandardCharsets.UTF_8, Terminal.charset());
    }

    private static String picture(String terminal, String readAs) throws IOException {
        System.setProperty(PROPERTY, terminal);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        QrPicture.print("http://127.0.0.1/", new PrintStream(bytes, true, readAs));
        return bytes.toString(readAs);
    }

    @Test
    void qrCodeUsesTheTerminalsCodePageOrSuggestsChcp() throws IOException {
        String right = picture("UTF-8", "UTF-8");
        assertEquals(right, picture("cp850", "cp850"));
        assertEquals(right, picture("cp65001", "UTF-8"));
        assertEquals(right, picture("ANSI_X3.4-1968", "UTF-8"));
        assertThat(picture("cp1252", "cp1252")).contains("chcp 65001");
    }

    @Test
    void recodingCompletesAUtf8CharacterThatIsSplitBetweenReads() throws IOException {
        System.setProperty(PROPERTY, "cp437");
        InputStream text = new ByteArrayInputStream("4°C".getBytes(StandardCharsets.UTF_8));
        assertEquals("4°", new String(Terminal.recoded(text.readNBytes(2), text), "cp437"));
        assertEquals('C', text.read());
    }
}
