package sensornet.sensor.listen;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.util.Map;
import org.apache.hc.core5.http.ContentType;
import sensornet.sensor.source.Encodings;
import sensornet.sensor.text.LineText;

/**
 * Decodes the query and the body of one request.
 *
 * @param ofLines the character set of the query, of percent escapes and of the body's lines
 * @param wide the character set of a body that must be converted as a whole, such as UTF-16; otherwise null
 */
record RequestCharset(Charset ofLines, Charset wide) {

    /** @param option the port's {@code encoding}. It overrides a declared UTF-8, which HTTP libraries claim for any bytes */
    static RequestCharset of(RequestHead head, Charset option) {
        Charset declared = ContentType.getCharset(ContentType.parseLenient(head.header("content-type")), UTF_8);
        if (declared.equals(UTF_8) || declared.equals(US_ASCII)) {
            return new RequestCharset(option, null);
        }
        return Encodings.extendsAscii(declared) ? new RequestCharset(declared, null) : new RequestCharset(option, declared);
    }

    /** Returns the fields of the request's query, followed by those of a form in its body. */
    Map<String, String> fields(RequestHead head, String form) {
        String query = LineText.ofAll(head.query().getBytes(ISO_8859_1), ofLines);
        return FormFields.parse(form.isEmpty() ? query : query + '&' + form, ofLines);
    }

    byte[] toUtf8(byte[] body) {
        if (wide != null) {
            return new String(body, wide).getBytes(UTF_8);
        }
        return ofLines.equals(UTF_8) ? body : LineText.ofAll(body, ofLines).getBytes(UTF_8);
    }
}
