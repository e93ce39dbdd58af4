package sensornet.replication.net;

import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import javax.net.ssl.SSLException;
import sensornet.base.Fuse;
import sensornet.tls.Tls;
import sensornet.tls.Untrusted;

/** Mutual TLS: a host without a certificate from the group's CA never reaches the protocol. */
final class TlsTransport implements Transport {
    /** A fatal handshake_failure: it tells a client without TLS that this end uses TLS, and nothing more. */
    private static final byte[] ALERT = {Tls.ALERT_RECORD, 3, 3, 0, 2, 2, 40};

    private final Tls tls;

    TlsTransport(Tls tls) {
        this.tls = tls;
    }

    /** A slow host computes for a second or two. A probe must still end within the default election timeout. */
    @Override
    public int patience() {
        return 4;
    }

    @Override
    public Fuse fuse(Socket raw, long deadline) {
        return Fuse.lit(raw, deadline);
    }

    @Override
    public Layer dialled(Socket raw) throws IOException {
        return shaken(new TlsLayer(raw.getChannel(), tls, tls.clientEngine(raw)));
    }

    @Override
    public AcceptedLayer accepted(Socket raw) throws IOException {
        int first = raw.getInputStream().read();
        if (first < 0) {
            return null;
        }
        if (first != Tls.HANDSHAKE_RECORD) {
            raw.getOutputStream().write(ALERT);
            raw.getInputStream().skip(raw.getInputStream().available()); // if bytes are left unread, closing may lose the alert
            throw noTls();
        }
        TlsLayer layer = new TlsLayer(new StreamChannel(raw), tls, tls.serverEngine());
        layer.unread(Tls.HANDSHAKE_RECORD);
        return shaken(layer);
    }

    private static HandshakeFailed noTls() {
        return new HandshakeFailed("tls_mismatch", "it does not use TLS: start it with --key-file or --tls-keystore, or this one without");
    }

    private static TlsLayer shaken(TlsLayer layer) throws IOException {
        try {
            layer.shakeHands();
            return layer;
        } catch (SSLException e) {
            throw explained(e);
        }
    }

    /** Explains what JSSE reports; returns it unchanged if the other end only went away. */
    static IOException explained(SSLException e) {
        String text = String.valueOf(e.getMessage());
        Untrusted untrusted = Untrusted.in(e);
        if (untrusted != null) {
            return new HandshakeFailed(untrusted.kind() == Untrusted.Kind.FOREIGN ? "tls_foreign" : "tls_expired",
                    untrusted.getMessage());
        }
        for (Throwable t = e.getCause(); t != null; t = t.getCause()) {
            if (t instanceof EOFException || t instanceof SocketException || t instanceof SocketTimeoutException) {
                return e;
            }
        }
        if (text.contains("Empty client certificate chain")) {
            return new HandshakeFailed("tls_no_certificate", "it has no certificate from this group's CA");
        }
        if (text.contains("nrecognized SSL message")) {
            return noTls();
        }
        if (text.contains("Received fatal alert: ")) { // later versions of Java say more in front of it
            return new HandshakeFailed("tls_rejected", "it does not accept this peer's certificate ("
                    + text.substring(text.lastIndexOf(' ') + 1) + "): if it is somebody else's host, choose another --group."
                    + " If it is yours, do both have the same key, or the same CA and valid certificates?");
        }
        return new HandshakeFailed("tls_failed", "the TLS handshake failed: " + text);
    }

    @Override
    public void check(int firstByte) {
        // it came through TLS
    }
}
