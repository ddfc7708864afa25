package io.namesrv.remoting.tls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Decrypts private keys that OpenSSL has encrypted with a password. The JDK cannot read two of these formats by itself:
 * Triple DES in PBES2, which {@code openssl req -newkey} uses, and OpenSSL's traditional format.
 */
final class KeyDecryption {
    /** Thrown if a key is encrypted, but there is no password. */
    static final class MissingPasswordException extends InvalidKeyException {}

    /** The header of a block in the traditional format: the cipher and the initialization vector. */
    private static final Pattern TRADITIONAL = Pattern.compile("(?m)^DEK-Info: *([\\w-]+), *([0-9A-Fa-f]+)");

    private static final String PBES2 = "2a864886f70d01050d";
    private static final String PBKDF2 = "2a864886f70d01050c";

    /** The functions that derive a key from a password, by object identifier. */
    private static final Map<String, String> DERIVATIONS = Map.of(
            "2a864886f70d0207", "PBKDF2WithHmacSHA1",
            "2a864886f70d0208", "PBKDF2WithHmacSHA224",
            "2a864886f70d0209", "PBKDF2WithHmacSHA256",
            "2a864886f70d020a", "PBKDF2WithHmacSHA384",
            "2a864886f70d020b", "PBKDF2WithHmacSHA512");

    private record CipherType(String algorithm, int keyBytes) {}

    /** The ciphers, by object identifier and by the name in the traditional format. */
    private static final Map<String, CipherType> CIPHERS = Map.of(
            "60864801650304" + "0102",
            new CipherType("AES", 16),
            "60864801650304" + "0116",
            new CipherType("AES", 24),
            "60864801650304" + "012a",
            new CipherType("AES", 32),
            "2a864886f70d0307",
            new CipherType("DESede", 24),
            "AES-128-CBC",
            new CipherType("AES", 16),
            "AES-192-CBC",
            new CipherType("AES", 24),
            "AES-256-CBC",
            new CipherType("AES", 32),
            "DES-EDE3-CBC",
            new CipherType("DESede", 24));

    private KeyDecryption() {}

    static boolean isEncrypted(PemFile.Block block) {
        return block.type().startsWith("ENCRYPTED")
                || TRADITIONAL.matcher(block.text()).find();
    }

    /** Returns the decrypted content of a block, or its unchanged content if it is not encrypted. */
    static byte[] decrypt(PemFile.Block block, String password) throws GeneralSecurityException {
        if (!isEncrypted(block)) {
            return block.content();
        }
        if (password.isEmpty()) {
            throw new MissingPasswordException();
        }
        Matcher traditional = TRADITIONAL.matcher(block.text());
        if (traditional.find()) {
            CipherType type = cipherType(traditional.group(1));
            byte[] vector = HexFormat.of().parseHex(traditional.group(2));
            return decrypt(type, traditionalKey(type, password, vector), vector, block.content());
        }
        List<DerValue> encrypted = DerValue.sequence(block.content());
        List<DerValue> algorithm = encrypted.get(0).elements();
        return algorithm.get(0).hex().equals(PBES2)
                ? decryptPbes2(
                        algorithm.get(1).elements(), password, encrypted.get(1).content())
                : decryptPbes1(block.content(), password);
    }

    private static CipherType cipherType(String id) throws NoSuchAlgorithmException {
        CipherType type = CIPHERS.get(id);
        if (type == null) {
            throw new NoSuchAlgorithmException("unsupported encryption " + id);
        }
        return type;
    }

    private static byte[] decrypt(CipherType type, byte[] key, byte[] vector, byte[] content)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance(type.algorithm() + "/CBC/PKCS5Padding");
        cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, type.algorithm()), new IvParameterSpec(vector));
        return cipher.doFinal(content);
    }

    /** Derives the key as OpenSSL's {@code EVP_BytesToKey} does. */
    private static byte[] traditionalKey(CipherType type, String password, byte[] vector)
            throws GeneralSecurityException {
        MessageDigest md5 = MessageDigest.getInstance("MD5");
        ByteArrayOutputStream key = new ByteArrayOutputStream();
        while (key.size() < type.keyBytes()) {
            md5.update(password.getBytes(StandardCharsets.UTF_8));
            md5.update(vector, 0, 8);
            byte[] digest = md5.digest();
            key.writeBytes(digest);
            md5.update(digest);
        }
        return Arrays.copyOf(key.toByteArray(), type.keyBytes());
    }

    private static byte[] decryptPbes2(List<DerValue> parameters, String password, byte[] content)
            throws GeneralSecurityException {
        List<DerValue> derivation = parameters.get(0).elements();
        if (!derivation.get(0).hex().equals(PBKDF2)) {
            throw new NoSuchAlgorithmException("unsupported encryption: the password is not used with PBKDF2");
        }
        String function = "PBKDF2WithHmacSHA1";
        List<DerValue> derivationParameters = derivation.get(1).elements();
        for (DerValue parameter : derivationParameters) {
            if (parameter.tag() == DerValue.SEQUENCE) {
                function = DERIVATIONS.getOrDefault(parameter.elements().get(0).hex(), "unsupported encryption");
            }
        }
        List<DerValue> encryption = parameters.get(1).elements();
        CipherType type = cipherType(encryption.get(0).hex());
        PBEKeySpec spec = new PBEKeySpec(
                password.toCharArray(),
                derivationParameters.get(0).content(),
                new BigInteger(derivationParameters.get(1).content()).intValue(),
                8 * type.keyBytes());
        byte[] key = SecretKeyFactory.getInstance(function).generateSecret(spec).getEncoded();
        return decrypt(type, key, encryption.get(1).content(), content);
    }

    private static byte[] decryptPbes1(byte[] content, String password) throws GeneralSecurityException {
        try {
            EncryptedPrivateKeyInfo encrypted = new EncryptedPrivateKeyInfo(content);
            Cipher cipher = Cipher.getInstance(encrypted.getAlgName());
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    SecretKeyFactory.getInstance(encrypted.getAlgName())
                            .generateSecret(new PBEKeySpec(password.toCharArray())),
                    encrypted.getAlgParameters());
            return cipher.doFinal(encrypted.getEncryptedData());
        } catch (IOException e) {
            throw new InvalidKeyException("damaged content", e);
        }
    }
}
