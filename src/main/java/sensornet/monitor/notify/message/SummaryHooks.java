package sensornet.monitor.notify.message;

import java.io.IOException;

/** Callbacks from notification channels to the summary feature. Called on the notifier's background threads, with no lock held. */
public interface SummaryHooks {

    /** An HTML file to attach to an email. */
    record Attachment(String fileName, String html) {
    }

    /** Generates an attachment, which may be slow. If this fails or the server rejects the file, the email is sent without it. */
    Attachment attachment(String token) throws IOException;

    /**
     * Handles a tap on a summary's {@code Checked} button. The key may be forged, and taps are replayed whenever a host starts listening.
     *
     * @param timeMs the time of the tap, on the service's clock
     * @return false if the tap was ignored
     */
    boolean checked(String key, String by, long timeMs);
}
