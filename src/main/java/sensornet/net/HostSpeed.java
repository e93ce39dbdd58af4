package sensornet.net;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Internal;
import sensornet.group.Settings;
import sensornet.tls.Tls;
import sensornet.tls.TlsRehearsal;

/** Gives a slow host more time to join a group with TLS. How slow it is shows in its {@link TlsRehearsal}. */
@Internal
public final class HostSpeed {
    private static final Logger LOG = LoggerFactory.getLogger(HostSpeed.class);
    /** More than a desktop computer needs for its first handshake. */
    private static final long USUAL_MS = 500;
    private static final int MOST_FACTOR = 8;

    private HostSpeed() {
    }

    /** The given settings, with a join timeout that is as many times longer as this host is slower. Without TLS, {@code tls} is null. */
    public static Settings adjust(Settings given, Tls tls) {
        if (tls == null) {
            return given;
        }
        long began = System.nanoTime();
        boolean isDone = TlsRehearsal.run(tls);
        long tookMs = (System.nanoTime() - began) / 1_000_000;
        long joinTimeoutMs = given.joinTimeoutMs() * Math.min(MOST_FACTOR, tookMs / USUAL_MS);
        if (!isDone || joinTimeoutMs <= given.joinTimeoutMs()) {
            return given;
        }
        LOG.info("A first TLS handshake took {} ms on this host, so it looks for its group for {} ms", tookMs, joinTimeoutMs);
        return new Settings(given.group(), given.options(), given.priority(), given.electionTimeoutMs(), joinTimeoutMs, given.seeds());
    }
}
