package sensornet.tls;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * A TLS 1.3 client (RFC 8446) that has no key. It shows the server's own certificate, a signature that is cut off, and a correct Finished, all in one
 * record. JSSE cannot be made to send that.
 */
public final class Impostor {
    private static final int ALERT = 21;
    private static final int HANDSHAKE = 22;
    private static final int DATA = 23;
    private static final int CERTIFICATE = 11;
    private static final int FINISHED = 20;
    private static final byte[] NOTHING = {};
    private static final byte[] ZEROS = new byte[32];
    /** Up to the key: TLS 1.3, AES-128-GCM, X25519, ECDSA or RSA-PSS, and the wish for a ticket. */
    private static final String HELLO = "01000076" + "0303" + "00".repeat(32) + "00" + "00021301" + "0100" + "004b" + "002b0003020304"
            + "000a00040002001d" + "000d00080006040305030804" + "002d00020101" + "003300260024001d0020";
    private static final byte[] CUT_OFF_SIGNATURE = hex("0f000004" + "0403" + "ffff");

    private final Socket socket;
    private final ByteArrayOutputStream transcript = new ByteArrayOutputStream();

    private Impostor(Socket socket) {
        this.socket = socket;
    }

    /**
     * Whether the server sends anything but an alert: an answer to the request, or a session ticket. With a ticket, a client needs no
     * certificate next time.
     */
    public static boolean isAnswered(InetAddress host, int port, byte[] request) throws IOException, GeneralSecurityException {
        try (Socket socket = new Socket(host, port)) {
            socket.setSoTimeout(60_000);
            Impostor impostor = new Impostor(socket);
            return impostor.hearsMoreThanAnAlert(impostor.pretend(impostor.agreeOnASecret(), request));
        }
    }

    private byte[] agreeOnASecret() throws IOException, GeneralSecurityException {
        KeyPair ours = KeyPairGenerator.getInstance("X25519").generateKeyPair();
        byte[] key = ours.getPublic().getEncoded();
        byte[] hello = join(hex(HELLO), Arrays.copyOfRange(key, key.length - 32, key.length));
        socket.getOutputStream().write(join(header(HANDSHAKE, hello.length), hello));
        byte[] answer = record();
        transcript.write(join(hello, answer));
        int share = HexFormat.of().formatHex(answer).indexOf("00330024001d0020") / 2 + 8;
        System.arraycopy(answer, share, key, key.length - 32, 32);
        KeyAgreement agreement = KeyAgreement.getInstance("X25519");
        agreement.init(ours.getPrivate());
        agreement.doPhase(KeyFactory.getInstance("X25519").generatePublic(new X509EncodedKeySpec(key)), true);
        return next(hmac(ZEROS, ZEROS), agreement.generateSecret());
    }

    /** Returns the secret of what the server says after the handshake. */
    private byte[] pretend(byte[] secret, byte[] request) throws IOException, GeneralSecurityException {
        byte[] ours = expand(secret, "c hs traffic", hash(), 32);
        byte[] theirs = expand(secret, "s hs traffic", hash(), 32);
        byte[] certificate = NOTHING;
        for (int number = 0, type = 0; type != FINISHED; number++) {
            byte[] plain = crypt(Cipher.DECRYPT_MODE, theirs, number, record());
            for (int at = 0; plain[at] != HANDSHAKE;) { // after the last message comes the type of the record
                type = plain[at];
                byte[] message = Arrays.copyOfRange(plain, at, at + 4 + (ByteBuffer.wrap(plain).getInt(at) & 0xffffff));
                certificate = type == CERTIFICATE ? message : certificate;
                transcript.write(message);
                at += message.length;
            }
        }
        byte[] later = expand(next(secret, ZEROS), "s ap traffic", hash(), 32);
        byte[] asked = crypt(Cipher.ENCRYPT_MODE, expand(next(secret, ZEROS), "c ap traffic", hash(), 32), 0, join(request, new byte[] {DATA}));
        transcript.write(certificate); // and not the signature: Java leaves out a message that it could not read
        byte[] finished = join(hex("14000020"), hmac(expand(ours, "finished", NOTHING, 32), hash()));
        byte[] flight = crypt(Cipher.ENCRYPT_MODE, ours, 0, join(certificate, CUT_OFF_SIGNATURE, finished, new byte[] {HANDSHAKE}));
        socket.getOutputStream().write(join(header(DATA, flight.length), flight, header(DATA, asked.length), asked));
        return later;
    }

    private boolean hearsMoreThanAnAlert(byte[] secret) throws IOException, GeneralSecurityException {
        try {
            byte[] plain = crypt(Cipher.DECRYPT_MODE, secret, 0, record());
            return plain.length < 3 || plain[2] != ALERT; // an alert has two bytes
        } catch (SocketTimeoutException e) {
            throw e;
        } catch (IOException hungUp) {
            return false;
        }
    }

    private byte[] record() throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        in.readFully(new byte[3]);
        return in.readNBytes(in.readUnsignedShort());
    }

    private static byte[] header(int type, int length) {
        return new byte[] {(byte) type, 3, 3, (byte) (length >> 8), (byte) length};
    }

    private static byte[] crypt(int mode, byte[] secret, int number, byte[] bytes) throws GeneralSecurityException {
        byte[] nonce = expand(secret, "iv", NOTHING, 12);
        nonce[11] ^= (byte) number;
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(expand(secret, "key", NOTHING, 16), "AES"), new GCMParameterSpec(128, nonce));
        cipher.updateAAD(header(DATA, bytes.length + (mode == Cipher.ENCRYPT_MODE ? 16 : 0)));
        return cipher.doFinal(bytes);
    }

    /** One step of the key schedule, section 7.1. */
    private static byte[] next(byte[] secret, byte[] input) throws GeneralSecurityException {
        return hmac(expand(secret, "derived", MessageDigest.getInstance("SHA-256").digest(), 32), input);
    }

    private static byte[] expand(byte[] secret, String label, byte[] context, int length) throws GeneralSecurityException {
        byte[] name = ("tls13 " + label).getBytes(StandardCharsets.US_ASCII);
        byte[] info = join(new byte[] {0, (byte) length, (byte) name.length}, name, new byte[] {(byte) context.length}, context, new byte[] {1});
        return Arrays.copyOf(hmac(secret, info), length);
    }

    private static byte[] hmac(byte[] key, byte[] bytes) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(bytes);
    }

    private byte[] hash() throws GeneralSecurityException {
        return MessageDigest.getInstance("SHA-256").digest(transcript.toByteArray());
    }

    private static byte[] hex(String text) {
        return HexFormat.of().parseHex(text);
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }
}
