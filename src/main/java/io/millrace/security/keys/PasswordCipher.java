package io.millrace.security.keys;

import io.millrace.common.Secret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Decrypts password-protected private keys. PBES2, OpenSSL's current format, is handled here because the JDK supports
 * only some of its ciphers, and not under that name. Older schemes are delegated to the JDK. Immutable.
 */
final class PasswordCipher {
    private static final String PBES2 = "1.2.840.113549.1.5.13";
    private static final String PBKDF2 = "1.2.840.113549.1.5.12";
    private static final Map<String, String> HASHES = Map.of(
            "1.2.840.113549.2.7", "PBKDF2WithHmacSHA1",
            "1.2.840.113549.2.8", "PBKDF2WithHmacSHA224",
            "1.2.840.113549.2.9", "PBKDF2WithHmacSHA256",
            "1.2.840.113549.2.10", "PBKDF2WithHmacSHA384",
            "1.2.840.113549.2.11", "PBKDF2WithHmacSHA512");

    private static final Mode TRIPLE_DES = new Mode("DESede", 24);
    private static final Map<String, Mode> MODES = Map.of(
            "2.16.840.1.101.3.4.1.2", new Mode("AES", 16),
            "2.16.840.1.101.3.4.1.22", new Mode("AES", 24),
            "2.16.840.1.101.3.4.1.42", new Mode("AES", 32),
            "1.2.840.113549.3.7", TRIPLE_DES);
    private static final Map<String, Mode> LEGACY_MODES = Map.of(
            "AES-128-CBC", new Mode("AES", 16),
            "AES-192-CBC", new Mode("AES", 24),
            "AES-256-CBC", new Mode("AES", 32),
            "DES-EDE3-CBC", TRIPLE_DES);

    /** An unrealistically high iteration count would only block broker startup. */
    private static final int MAX_ITERATIONS = 100_000_000;

    private final String origin;
    private final Secret password;

    /** A cipher and its key length. */
    private record Mode(String cipher, int keyBytes) {
        byte[] decrypt(byte[] key, byte[] start, byte[] encrypted) throws GeneralSecurityException {
            Cipher decryption = Cipher.getInstance(cipher + "/CBC/PKCS5Padding");
            decryption.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, cipher), new IvParameterSpec(start));
            return decryption.doFinal(encrypted);
        }
    }

    PasswordCipher(String origin, Secret password) {
        this.origin = origin;
        this.password = password;
    }

    /** Decrypts an {@code ENCRYPTED PRIVATE KEY}. */
    byte[] decrypt(byte[] encrypted) throws GeneralSecurityException, UnusableKeysException {
        DerReader fields = new DerReader(encrypted).enter(Der.SEQUENCE);
        DerReader scheme = fields.enter(Der.SEQUENCE);
        if (!scheme.objectId().equals(PBES2)) {
            return decryptByJdk(encrypted);
        }
        DerReader parameters = scheme.enter(Der.SEQUENCE);
        DerReader derivation = parameters.enter(Der.SEQUENCE);
        DerReader encryption = parameters.enter(Der.SEQUENCE);
        String cipher = encryption.objectId();
        Mode mode = MODES.get(cipher);
        if (mode == null) {
            throw unknown("cipher " + cipher);
        }
        byte[] key = derive(derivation, mode.keyBytes());
        return mode.decrypt(key, encryption.read(Der.OCTET_STRING), fields.read(Der.OCTET_STRING));
    }

    private byte[] derive(DerReader derivation, int keyBytes) throws GeneralSecurityException, UnusableKeysException {
        String function = derivation.objectId();
        if (!function.equals(PBKDF2)) {
            throw unknown("key derivation function " + function);
        }
        DerReader parameters = derivation.enter(Der.SEQUENCE);
        byte[] salt = parameters.read(Der.OCTET_STRING);
        int rounds = parameters.integer();
        if (rounds < 1 || rounds > MAX_ITERATIONS) {
            throw unknown("iteration count " + rounds);
        }
        if (parameters.nextIs(Der.INTEGER)) {
            parameters.integer();
        }
        String hash = parameters.hasMore() ? parameters.enter(Der.SEQUENCE).objectId() : "1.2.840.113549.2.7";
        String algorithm = HASHES.get(hash);
        if (algorithm == null) {
            throw unknown("hash algorithm " + hash);
        }
        PBEKeySpec spec = new PBEKeySpec(password.reveal().toCharArray(), salt, rounds, keyBytes * 8);
        return SecretKeyFactory.getInstance(algorithm).generateSecret(spec).getEncoded();
    }

    private byte[] decryptByJdk(byte[] encrypted) throws GeneralSecurityException {
        try {
            EncryptedPrivateKeyInfo key = new EncryptedPrivateKeyInfo(encrypted);
            PBEKeySpec spec = new PBEKeySpec(password.reveal().toCharArray());
            return key.getKeySpec(SecretKeyFactory.getInstance(key.getAlgName()).generateSecret(spec))
                    .getEncoded();
        } catch (IOException malformed) {
            throw new DerReader.MalformedDer(String.valueOf(malformed.getMessage()));
        }
    }

    /**
     * Decrypts OpenSSL's legacy format that predates PKCS#8. The header gives the cipher and IV, and the key is derived
     * from chained MD5 digests.
     */
    byte[] decryptLegacy(String header, byte[] encrypted) throws GeneralSecurityException, UnusableKeysException {
        String[] parts = header.split(",", 2);
        Mode mode = LEGACY_MODES.get(parts[0].trim());
        if (mode == null || parts.length < 2) {
            throw unknown("cipher " + parts[0]);
        }
        byte[] start = HexFormat.of().parseHex(parts[1].trim());
        byte[] salt = Arrays.copyOf(start, 8);
        byte[] key = new byte[mode.keyBytes()];
        MessageDigest md5 = MessageDigest.getInstance("MD5");
        for (int filled = 0; filled < key.length; filled += md5.getDigestLength()) {
            if (filled > 0) {
                md5.update(key, filled - md5.getDigestLength(), md5.getDigestLength());
            }
            md5.update(password.reveal().getBytes(StandardCharsets.UTF_8));
            byte[] sum = md5.digest(salt);
            System.arraycopy(sum, 0, key, filled, Math.min(sum.length, key.length - filled));
        }
        return mode.decrypt(key, start, encrypted);
    }

    private UnusableKeysException unknown(String what) {
        return new UnusableKeysException("The private key in " + origin + " is encrypted with the unsupported " + what
                + ". Convert it with 'openssl pkcs8 -topk8'.");
    }
}
