package sensornet.tls;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import sensornet.base.Internal;

/**
 * The first handshake of a JVM loads hundreds of classes, and on a slow host takes longer than the other end waits. A handshake with
 * itself does that work while no deadline runs.
 */
@Internal
public final class TlsRehearsal {
    /** Each end sends one record in a turn, and fewer than ten in all. */
    private static final int TURNS = 16;

    private TlsRehearsal() {
    }

    /** One handshake in memory; whether it succeeded. */
    public static boolean run(Tls tls) {
        SSLEngine client = tls.context().createSSLEngine();
        client.setUseClientMode(true);
        client.setSSLParameters(tls.parameters());
        SSLEngine server = tls.serverEngine();
        int room = 4 * client.getSession().getPacketBufferSize();
        ByteBuffer toServer = ByteBuffer.allocate(room);
        ByteBuffer toClient = ByteBuffer.allocate(room);
        ByteBuffer plain = ByteBuffer.allocate(room);
        try {
            for (int i = 0; i < TURNS; i++) {
                takeTurn(client, toClient, toServer, plain);
                takeTurn(server, toServer, toClient, plain);
            }
            return tls.peerName(server.getSession()).equals(tls.name());
        } catch (SSLException e) {
            return false; // a handshake with a peer will say why
        }
    }

    private static void takeTurn(SSLEngine engine, ByteBuffer in, ByteBuffer out, ByteBuffer plain) throws SSLException {
        engine.unwrap(in.flip(), plain);
        in.compact();
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
        engine.wrap(ByteBuffer.allocate(0), out);
    }
}
