package sensornet.bridge.kafka;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import sensornet.bridge.common.TargetFailure;

/** Prints records instead of sending them, one a line: the key, the headers and the value. */
record PrintedRecords(PrintStream out) implements RecordLog {
    @Override
    public void send(ProducerRecord<String, String> message) {
        StringBuilder text = new StringBuilder(message.key());
        for (Header header : message.headers()) {
            text.append(' ').append(header.key()).append('=').append(new String(header.value(), StandardCharsets.UTF_8));
        }
        out.println(text.append(' ').append(message.value()));
    }

    @Override
    public void commit(String progress, boolean active) throws TargetFailure {
        if (out.checkError()) {
            throw new TargetFailure("the output is closed", true, null);
        }
    }
}
