package sensornet.http;

import com.sun.net.httpserver.HttpExchange;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import sensornet.replication.logbook.Logbook;
import sensornet.tls.GroupKey;

/**
 * The access that a token of a named link grants. A link has two tokens, because a browser keeps the view token in a cookie, and sends that
 * to every port of the host.
 *
 * @param allowsChanges true for the link's change token, and false for its view token
 */
record LinkPass(NamedLink link, boolean allowsChanges, Logbook logbook) {
    /** Finds the link that has this token under any of the keys. */
    static Optional<LinkPass> of(String token, Logbook logbook, List<GroupKey> keys) {
        HttpToken given = HttpToken.of(token);
        for (NamedLink link : NamedLink.all(logbook)) {
            for (GroupKey key : keys) {
                if (given.matches(key.linkViewToken(link.salt()))) {
                    return Optional.of(new LinkPass(link, false, logbook));
                }
                if (given.matches(key.linkToken(link.salt()))) {
                    return Optional.of(new LinkPass(link, true, logbook));
                }
            }
        }
        return Optional.empty();
    }

    /** Breaks the response off if the link is revoked while it is being sent. A stream of readings would otherwise never end. */
    void endWithLink(HttpExchange exchange) {
        exchange.setStreams(null, new Body(exchange.getResponseBody(), this));
    }

    /** Returns whether the response goes to the holder of a named link. An exchange's attributes cannot say so, as they are shared. */
    static boolean hasOpened(HttpExchange exchange) {
        return exchange.getResponseBody() instanceof Body;
    }

    private static final class Body extends FilterOutputStream {
        private final LinkPass pass;

        Body(OutputStream out, LinkPass pass) {
            super(out);
            this.pass = pass;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (pass.logbook.get(NamedLink.KIND, pass.link.salt()).isEmpty()) {
                throw new IOException("the link for " + pass.link.name() + " was revoked");
            }
            out.write(bytes, offset, length);
        }
    }
}
