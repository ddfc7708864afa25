package io.namesrv.remoting.tls;

import io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import javax.net.ssl.KeyManagerFactory;

/**
 * A key with a self-signed certificate for test mode. The key and the certificate exist only in memory. Peers that
 * verify certificates reject this one. This class encodes the certificate itself, because the JDK has no public API to
 * create certificates.
 *
 * @param certificate certificate for the name {@code localhost}
 */
record SelfSignedCertificate(PrivateKey key, X509Certificate certificate) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);

    private static final byte[] COMMON_NAME = HexFormat.of().parseHex("0603550403");

    /** The type of the key. */
    enum KeyType {
        /** A key on the curve P-256. */
        EC(256, "SHA256withECDSA", "06082a8648ce3d040302"),
        RSA(2048, "SHA256withRSA", "06092a864886f70d01010b0500");

        private final int keyBits;
        private final String signatureAlgorithm;
        private final String encodedAlgorithm;

        KeyType(int keyBits, String signatureAlgorithm, String encodedAlgorithm) {
            this.keyBits = keyBits;
            this.signatureAlgorithm = signatureAlgorithm;
            this.encodedAlgorithm = encodedAlgorithm;
        }
    }

    /**
     * Generates a key and a certificate that is valid for one year. The validity starts one day in the past, so that
     * peers with a slow clock accept the certificate.
     */
    static SelfSignedCertificate generate(KeyType keyType, Instant now) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(keyType.name());
        generator.initialize(keyType.keyBits);
        KeyPair pair = generator.generateKeyPair();

        byte[] algorithm = sequence(HexFormat.of().parseHex(keyType.encodedAlgorithm));
        byte[] commonName = sequence(COMMON_NAME, DerValue.encode(DerValue.UTF8_STRING, ascii("localhost")));
        byte[] name = sequence(DerValue.encode(DerValue.SET, commonName));
        byte[] unsigned = sequence(
                DerValue.encode(DerValue.ELEMENT_0, integer(BigInteger.TWO)), // the version
                integer(new BigInteger(63, new SecureRandom())),
                algorithm,
                name,
                sequence(time(now.minusSeconds(86_400)), time(now.plusSeconds(365 * 86_400L))),
                name,
                pair.getPublic().getEncoded());
        Signature signature = Signature.getInstance(keyType.signatureAlgorithm);
        signature.initSign(pair.getPrivate());
        signature.update(unsigned);
        byte[] signed =
                sequence(unsigned, algorithm, DerValue.encode(DerValue.BIT_STRING, new byte[] {0}, signature.sign()));

        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        return new SelfSignedCertificate(
                pair.getPrivate(), (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(signed)));
    }

    /** Uses JKS. Netty's default, PKCS12, encrypts the key in memory, which is slow in a new JVM. */
    KeyManagerFactory keyManagers() throws GeneralSecurityException, IOException {
        char[] password = {};
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, password);
        store.setKeyEntry("key", key, password, new X509Certificate[] {certificate});
        // Without the cache, BoringSSL would parse the key for each handshake.
        KeyManagerFactory factory = new OpenSslCachingX509KeyManagerFactory(
                KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm()));
        factory.init(store, password);
        return factory;
    }

    private static byte[] sequence(byte[]... parts) {
        return DerValue.encode(DerValue.SEQUENCE, parts);
    }

    private static byte[] integer(BigInteger value) {
        return DerValue.encode(DerValue.INTEGER, value.toByteArray());
    }

    private static byte[] time(Instant instant) {
        return DerValue.encode(DerValue.GENERALIZED_TIME, ascii(TIME.format(instant)));
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
