package sensornet.replication.net;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.replication.group.Settings;
import sensornet.tls.Tls;
import sensornet.tls.TlsRehearsal;

/** Gives a slow host more time to join a group over TLS. The host's speed is measured by timing a {@link TlsRehearsal}. */
public final class HostSpeed {
    private static final Logger LOG = LoggerFactory.getLogger(HostSpeed.class);
    /** The reference duration of a first TLS handshake. A desktop computer needs less. */
    private static final long REFERENCE_MS = 500;
    private static final int MAX_FACTOR = 8;

    private HostSpeed() {
    }

    /** Returns the settings with the join timeout scaled up for a slow host. If {@code tls} is null, they are unchanged. */
    public static Settings adjust(Settings given, Tls tls) {
        if (tls == null) {
            return given;
        }
        long began = System.nanoTime();
        boolean isDone = TlsRehearsal.run(tls);
        long tookMs = (System.nanoTime() - began) / 1_000_000;
        long joinTimeoutMs = given.joinTimeoutMs() * Math.min(MAX_FACTOR, tookMs / REFERENCE_MS);
        if (!isDone || joinTimeoutMs <= given.joinTimeoutMs()) {
            return given;
        }
        LOG.info("A first TLS handshake took {} ms on this host, so it looks for its group for {} ms", tookMs, joinTimeoutMs);
        return new Settings(given.group(), given.options(), given.priority(), given.electionTimeoutMs(), joinTimeoutMs, given.seeds());
    }
}
