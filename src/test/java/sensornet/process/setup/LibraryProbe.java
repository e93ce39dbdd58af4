package sensornet.process.setup;

import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Properties;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.reader.ReadableWorkbook;

/** Writes and reads a mail and a spreadsheet in memory. {@link JarContentsIT} runs it with a shaded jar as its only library. */
final class LibraryProbe {
    private LibraryProbe() {
    }

    public static void main(String[] args) throws IOException, MessagingException {
        Properties settings = new Properties();
        settings.setProperty("mail.from", "probe@localhost");
        Session session = Session.getInstance(settings);
        System.out.println(String.join(" ", session.getTransport("smtp").getClass().getSimpleName(),
                session.getTransport("smtps").getClass().getSimpleName(), attachmentType(session), cell()));
    }

    private static String attachmentType(Session session) throws IOException, MessagingException {
        MimeBodyPart part = new MimeBodyPart();
        part.setText("-18.5 °C", "UTF-8", "csv");
        MimeMessage message = new MimeMessage(session);
        message.setContent(new MimeMultipart(part));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        message.writeTo(bytes);
        Multipart read = (Multipart) new MimeMessage(session, new ByteArrayInputStream(bytes.toByteArray())).getContent();
        return read.getBodyPart(0).getContentType().replaceFirst(";.*", "");
    }

    private static String cell() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(bytes, "probe", "1.0")) {
            workbook.newWorksheet("sheet").value(0, 0, -18.5);
        }
        try (ReadableWorkbook read = new ReadableWorkbook(new ByteArrayInputStream(bytes.toByteArray()))) {
            return read.getFirstSheet().read().get(0).getCell(0).getRawValue();
        }
    }
}
