package io.millrace.security.login;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** The two SCRAM mechanisms that Kafka supports, with their hash functions. */
public enum ScramMechanism {
    SHA_256(1, "SCRAM-SHA-256", "SHA-256", "HmacSHA256", 32),
    SHA_512(2, "SCRAM-SHA-512", "SHA-512", "HmacSHA512", 64);

    private final int code;
    private final String mechanismName;
    private final String hash;
    private final String mac;
    private final int keyBytes;

    ScramMechanism(int code, String mechanismName, String hash, String mac, int keyBytes) {
        this.code = code;
        this.mechanismName = mechanismName;
        this.hash = hash;
        this.mac = mac;
        this.keyBytes = keyBytes;
    }

    /** Returns the mechanism's code in the Kafka protocol. */
    public int code() {
        return code;
    }

    /** Returns the SASL mechanism name. */
    public String mechanismName() {
        return mechanismName;
    }

    public static Optional<ScramMechanism> ofCode(int code) {
        return Arrays.stream(values())
                .filter(mechanism -> mechanism.code == code)
                .findFirst();
    }

    public static Optional<ScramMechanism> forName(String mechanismName) {
        return Arrays.stream(values())
                .filter(mechanism -> mechanism.mechanismName.equals(mechanismName))
                .findFirst();
    }

    byte[] hash(byte[] bytes) {
        try {
            return MessageDigest.getInstance(hash).digest(bytes);
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("this JDK does not support " + hash, impossible);
        }
    }

    byte[] mac(byte[] key, byte[] bytes) {
        try {
            Mac code = Mac.getInstance(mac);
            code.init(new SecretKeySpec(key, mac));
            return code.doFinal(bytes);
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("this JDK does not support " + mac, impossible);
        }
    }

    /** Computes the salted password. Deliberately slow: takes milliseconds. */
    byte[] saltedPassword(String password, byte[] salt, int rounds) {
        try {
            PBEKeySpec spec = new PBEKeySpec(password.toCharArray(), salt, rounds, keyBytes * 8);
            return SecretKeyFactory.getInstance("PBKDF2With" + mac)
                    .generateSecret(spec)
                    .getEncoded();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("this JDK does not support PBKDF2 with " + mac, impossible);
        }
    }
}
