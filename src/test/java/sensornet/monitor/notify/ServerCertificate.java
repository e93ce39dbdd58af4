package sensornet.monitor.notify;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A self-signed certificate for a server that a test starts in the directory. */
record ServerCertificate(Path directory) {
    private static final char[] STORE_PASSWORD = "changeit".toCharArray();

    /** Writes {@code cert.pem} and {@code key.pem} for 127.0.0.1, and returns what trusts them. */
    SSLContext write() throws IOException, GeneralSecurityException, InterruptedException {
        File file = directory.resolve("store.p12").toFile();
        assertEquals(0, new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair",
                "-keyalg", "EC",
                "-alias", "mail", "-dname", "CN=mail", "-ext", "san=ip:127.0.0.1", "-keystore", file.toString(), "-storepass", "changeit")
                .start().waitFor());
        KeyStore store = KeyStore.getInstance(file, STORE_PASSWORD);
        pem("cert.pem", "CERTIFICATE", store.getCertificate("mail").getEncoded());
        pem("key.pem", "PRIVATE KEY", store.getKey("mail", STORE_PASSWORD).getEncoded());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    private void pem(String name, String type, byte[] bytes) throws IOException {
        Files.writeString(directory.resolve(name),
                "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder().encodeToString(bytes) + "\n-----END " + type + "-----\n");
    }
}
