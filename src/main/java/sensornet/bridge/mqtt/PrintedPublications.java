package sensornet.bridge.mqtt;

import java.io.PrintStream;
import sensornet.bridge.common.TargetFailure;

/** Prints publications instead of sending them, one a line: the topic, {@code retained} if it is, and the payload. */
record PrintedPublications(PrintStream out) implements Publisher {
    @Override
    public void send(Publication publication) {
        out.println(publication.topic() + (publication.retained() ? " retained " : " ") + publication.payload().replace("\n", "\\n"));
    }

    @Override
    public void settle() throws TargetFailure {
        if (out.checkError()) {
            throw new TargetFailure("the output is closed", true, null);
        }
    }
}
