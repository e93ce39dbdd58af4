package sensornet.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * A PKCS12 file, read and checked: one key with its certificate, and the CAs of the group. It may hold several CAs, so that a
 * running group can change from one to another.
 *
 * @param keys the file as it is
 * @param authorities only the CAs
 * @param chain this peer's certificate, then those of its issuers
 * @param password of the key
 */
record KeystoreFile(KeyStore keys, KeyStore authorities, List<X509Certificate> chain, char[] password) {

    /** @throws TlsException one line: what is wrong with which file, and what to do */
    static KeystoreFile read(Path file, Path passwordFile) throws TlsException {
        byte[] bytes = SecretFiles.bytes("--tls-keystore", file);
        char[] password = SecretFiles.line("--tls-password-file", passwordFile).toCharArray();
        try {
            KeyStore keys = KeyStore.getInstance("PKCS12");
            keys.load(new ByteArrayInputStream(bytes), password);
            List<X509Certificate> chain = chain(keys, file);
            return new KeystoreFile(keys, authorities(keys, chain, file), chain, password);
        } catch (TlsException e) {
            throw e;
        } catch (IOException e) {
            throw e.getCause() instanceof UnrecoverableKeyException
                    ? new TlsException("the password in " + passwordFile + " does not open " + file
                            + ": use the password file that was made with it", e)
                    : new TlsException(file + " is not a " + (isPem(bytes) ? "PKCS12 keystore but a PEM file: 'openssl pkcs12 -export"
                            + " -inkey KEY -in CERTIFICATE -certfile CA -out KEYSTORE' converts PEM files to a keystore"
                            : (bytes.length == 0 ? "keystore: it is empty" : "PKCS12 keystore, or is damaged")
                                    + ": scripts/make-certs.sh makes one"), e);
        } catch (GeneralSecurityException e) {
            throw new TlsException(file + " cannot be used: " + e.getMessage(), e);
        }
    }

    private static boolean isPem(byte[] bytes) {
        return new String(bytes, 0, Math.min(bytes.length, 4_096), StandardCharsets.ISO_8859_1).contains("-----BEGIN ");
    }

    private static List<X509Certificate> chain(KeyStore keys, Path file) throws GeneralSecurityException, TlsException {
        List<String> own = new ArrayList<>();
        for (String alias : Collections.list(keys.aliases())) {
            if (keys.isKeyEntry(alias)) {
                own.add(alias);
            }
        }
        if (own.size() != 1) {
            throw new TlsException(file + " holds " + (own.isEmpty() ? "no key" : own.size() + " keys")
                    + ": it must hold the key and the certificate of this peer only");
        }
        Certificate[] chain = keys.getCertificateChain(own.get(0));
        if (chain == null || chain.length == 0) {
            throw new TlsException(file + " holds a key without its certificate: put both into the keystore");
        }
        return Arrays.stream(chain).map(X509Certificate.class::cast).toList();
    }

    /** The certificates without a key; if there are none, as in files made by OpenSSL, the root of this peer's chain. */
    private static KeyStore authorities(KeyStore keys, List<X509Certificate> chain, Path file)
            throws GeneralSecurityException, IOException {
        List<X509Certificate> found = new ArrayList<>();
        for (String alias : Collections.list(keys.aliases())) {
            if (keys.isCertificateEntry(alias)) {
                found.add((X509Certificate) keys.getCertificate(alias));
            }
        }
        if (found.isEmpty() && chain.size() > 1) {
            found.add(chain.get(chain.size() - 1));
        }
        if (found.isEmpty()) {
            throw new TlsException(file + " holds no CA: add the certificate of the group's CA as a trusted"
                    + " certificate");
        }
        KeyStore authorities = KeyStore.getInstance("PKCS12");
        authorities.load(null, null);
        for (X509Certificate ca : found) {
            if (ca.getBasicConstraints() < 0) {
                throw new TlsException(file + " trusts " + Names.shown(ca) + ", which is not a CA: replace it with the"
                        + " certificate of the group's CA");
            }
            authorities.setCertificateEntry("ca" + authorities.size(), ca);
        }
        return authorities;
    }

    /** Checks that other peers will accept it: so a wrong file is noticed at the start and not later. */
    void checkOwn(GroupTrust trust, Path file, Instant now) throws TlsException {
        X509Certificate own = chain.get(0);
        String whose = "the certificate of " + Names.shown(own) + " in " + file;
        if (own.getNotAfter().toInstant().isBefore(now)) {
            throw new TlsException(whose + " expired at " + own.getNotAfter().toInstant()
                    + ": make a new one (scripts/make-certs.sh) and start again");
        }
        if (own.getNotBefore().toInstant().isAfter(now)) {
            throw new TlsException(whose + " is not valid before " + own.getNotBefore().toInstant() + ", and the clock of this host says "
                    + now + ": set the clock");
        }
        try {
            X509Certificate[] all = chain.toArray(X509Certificate[]::new);
            trust.checkClientTrusted(all, "UNKNOWN");
            trust.checkServerTrusted(all, "UNKNOWN");
        } catch (CertificateException e) {
            throw new TlsException(file + ": " + e.getMessage() + ": no other peer would accept it", e);
        }
    }

    /** When the first certificate of this peer's chain expires. */
    Instant until() {
        return chain.stream().map(c -> c.getNotAfter().toInstant()).min(Instant::compareTo).orElseThrow();
    }

    @Override
    public String toString() {
        return "KeystoreFile"; // the text that a record makes would name the password
    }
}
