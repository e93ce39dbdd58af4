package sensornet.tls;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECFieldFp;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.KeyAgreement;

/** The certificate authority derived from a {@link GroupKey}. Every host derives the same CA, and issues itself a certificate. */
final class KeyAuthority {
    /** The prefix of the CA's common name, which ends with the group key's fingerprint. */
    private static final String NAME_PREFIX = "Sensornet key ";
    private static final Pattern ISSUER = Pattern.compile("CN=" + NAME_PREFIX + "(\\p{XDigit}{8})");
    private static final ECGenParameterSpec P256 = new ECGenParameterSpec("secp256r1");
    private static final String SIGNATURE = "SHA256withECDSA";
    /** The seed is 128 bits longer than the curve's order, so that the modulo bias is negligible (FIPS 186-5, A.2.1). */
    private static final int SEED_BYTES = 48;
    private static final int KEY_ID_BYTES = 20;

    private static final byte[] VERSION_3 = Der.value(0xa0, Der.integer(BigInteger.TWO));
    private static final byte[] ECDSA_WITH_SHA256 = Der.sequence(Der.oid("2a8648ce3d040302"));
    /** The widest validity period that X.509 allows. Group keys do not expire, and a wrong clock must not lock a host out. */
    private static final byte[] VALIDITY = Der.sequence(Der.text(Der.UTC_TIME, "500101000000Z"),
            Der.text(Der.GENERALIZED_TIME, "99991231235959Z"));
    private static final byte[] TRUE = Der.bytes("0101ff");
    private static final String COMMON_NAME = "550403";
    private static final String SUBJECT_KEY_ID = "551d0e";
    private static final String KEY_USAGE = "551d0f";
    private static final String ALTERNATIVE_NAMES = "551d11";
    private static final String BASIC_CONSTRAINTS = "551d13";
    private static final String AUTHORITY_KEY_ID = "551d23";
    private static final String EXTENDED_KEY_USAGE = "551d25";
    private static final byte[] SIGNS_CERTIFICATES = Der.value(Der.BIT_STRING, Der.bytes("0204"));
    private static final byte[] SIGNS_HANDSHAKES = Der.value(Der.BIT_STRING, Der.bytes("0780"));
    private static final byte[] SERVER_AND_CLIENT = Der.sequence(Der.oid("2b06010505070301"), Der.oid("2b06010505070302"));

    /** A peer's private key, which is generated at each startup, and its certificate. */
    record Issued(PrivateKey key, X509Certificate certificate) {
    }

    private final String name;
    private final KeyPair keys;
    private final X509Certificate certificate;

    KeyAuthority(GroupKey key) throws GeneralSecurityException {
        name = NAME_PREFIX + key.fingerprint();
        keys = keyPair(new BigInteger(1, key.derive("certificate authority", SEED_BYTES)));
        certificate = certify(name, keys.getPublic(), critical(BASIC_CONSTRAINTS, Der.sequence(TRUE, Der.integer(BigInteger.ZERO))),
                critical(KEY_USAGE, SIGNS_CERTIFICATES),
                extension(SUBJECT_KEY_ID, Der.value(Der.OCTET_STRING, keyId(keys.getPublic()))));
    }

    /** Returns the group key fingerprint in the certificate's issuer name, if any. It is unverified, so use it only in messages. */
    static Optional<String> fingerprintOf(X509Certificate certificate) {
        return Optional.of(ISSUER.matcher(certificate.getIssuerX500Principal().getName())).filter(Matcher::matches).map(m -> m.group(1));
    }

    X509Certificate certificate() {
        return certificate;
    }

    Issued issue(String peerId) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(P256);
        KeyPair own = generator.generateKeyPair();
        return new Issued(own.getPrivate(), certify(peerId, own.getPublic(), critical(KEY_USAGE, SIGNS_HANDSHAKES),
                extension(EXTENDED_KEY_USAGE, SERVER_AND_CLIENT),
                extension(ALTERNATIVE_NAMES, Der.sequence(Der.text(0x86, "sensornet:" + peerId))),
                extension(AUTHORITY_KEY_ID, Der.sequence(Der.value(0x80, keyId(keys.getPublic()))))));
    }

    /**
     * Derives a P-256 key pair from the seed. The JDK has no API to compute a public key from a private key, but ECDH with the curve's
     * generator yields the public point's x coordinate. Two points have that x, and a test signature identifies the right one.
     */
    private static KeyPair keyPair(BigInteger seed) throws GeneralSecurityException {
        AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
        parameters.init(P256);
        ECParameterSpec curve = parameters.getParameterSpec(ECParameterSpec.class);
        KeyFactory factory = KeyFactory.getInstance("EC");
        BigInteger scalar = seed.mod(curve.getOrder().subtract(BigInteger.ONE)).add(BigInteger.ONE);
        PrivateKey secret = factory.generatePrivate(new ECPrivateKeySpec(scalar, curve));
        KeyAgreement ecdh = KeyAgreement.getInstance("ECDH");
        ecdh.init(secret);
        ecdh.doPhase(factory.generatePublic(new ECPublicKeySpec(curve.getGenerator(), curve)), true);
        BigInteger x = new BigInteger(1, ecdh.generateSecret());
        BigInteger p = ((ECFieldFp) curve.getCurve().getField()).getP();
        BigInteger ySquared = x.pow(3).add(curve.getCurve().getA().multiply(x)).add(curve.getCurve().getB());
        BigInteger y = ySquared.modPow(p.add(BigInteger.ONE).shiftRight(2), p); // the square root, since p = 3 mod 4
        PublicKey first = factory.generatePublic(new ECPublicKeySpec(new ECPoint(x, y), curve));
        Signature check = Signature.getInstance(SIGNATURE);
        check.initVerify(first);
        check.update(VALIDITY);
        return new KeyPair(check.verify(sign(secret, VALIDITY)) ? first
                : factory.generatePublic(new ECPublicKeySpec(new ECPoint(x, p.subtract(y)), curve)), secret);
    }

    private X509Certificate certify(String subject, PublicKey key, byte[]... extensions) throws GeneralSecurityException {
        BigInteger serial = new BigInteger(1, keyId(key)).shiftRight(8);
        byte[] signed = Der.sequence(VERSION_3, Der.integer(serial), ECDSA_WITH_SHA256, commonName(name), VALIDITY, commonName(subject),
                key.getEncoded(), Der.value(0xa3, Der.sequence(extensions)));
        byte[] whole = Der.sequence(signed, ECDSA_WITH_SHA256, Der.value(Der.BIT_STRING, new byte[1], sign(keys.getPrivate(), signed)));
        return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(whole));
    }

    private static byte[] sign(PrivateKey key, byte[] data) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(SIGNATURE);
        signature.initSign(key);
        signature.update(data);
        return signature.sign();
    }

    private static byte[] keyId(PublicKey key) throws GeneralSecurityException {
        return Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()), KEY_ID_BYTES);
    }

    private static byte[] commonName(String text) {
        return Der.sequence(Der.value(Der.SET, Der.sequence(Der.oid(COMMON_NAME), Der.text(Der.UTF8_STRING, text))));
    }

    private static byte[] extension(String oid, byte[] value) {
        return Der.sequence(Der.oid(oid), Der.value(Der.OCTET_STRING, value));
    }

    private static byte[] critical(String oid, byte[] value) {
        return Der.sequence(Der.oid(oid), TRUE, Der.value(Der.OCTET_STRING, value));
    }
}
