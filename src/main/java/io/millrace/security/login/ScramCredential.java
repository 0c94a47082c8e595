package io.millrace.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.common.Secret;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * A stored SCRAM credential (RFC 5802): enough to verify a password, but not to authenticate. Immutable and never
 * displayed.
 */
public final class ScramCredential {
    /** Java clients reject fewer iterations. */
    public static final int MIN_ITERATIONS = 4_096;

    public static final int MAX_ITERATIONS = 16_384;

    private final ScramMechanism mechanism;
    private final int iterations;
    private final byte[] salt;
    private final byte[] storedKey;
    private final byte[] serverKey;

    /** Takes ownership of the arrays. */
    public ScramCredential(ScramMechanism mechanism, int iterations, byte[] salt, byte[] storedKey, byte[] serverKey) {
        this.mechanism = mechanism;
        this.iterations = iterations;
        this.salt = salt;
        this.storedKey = storedKey;
        this.serverKey = serverKey;
    }

    /** Derives a credential from a password. Takes milliseconds. */
    public static ScramCredential of(ScramMechanism mechanism, Secret password, byte[] salt, int iterations) {
        return ofSalted(mechanism, mechanism.saltedPassword(password.reveal(), salt, iterations), salt, iterations);
    }

    /** Derives a credential from a salted password computed by the client. */
    public static ScramCredential ofSalted(
            ScramMechanism mechanism, byte[] saltedPassword, byte[] salt, int iterations) {
        byte[] clientKey = mechanism.mac(saltedPassword, "Client Key".getBytes(UTF_8));
        byte[] serverKey = mechanism.mac(saltedPassword, "Server Key".getBytes(UTF_8));
        return new ScramCredential(mechanism, iterations, salt, mechanism.hash(clientKey), serverKey);
    }

    /** Returns a text that changes whenever one of the credentials is replaced. It has only their salts, which are public. */
    public static String identityOf(List<ScramCredential> credentials) {
        return credentials.stream()
                .map(one -> HexFormat.of().formatHex(one.salt()))
                .sorted()
                .toList()
                .toString();
    }

    /** Returns whether the password matches. Takes milliseconds. */
    public boolean matches(Secret password) {
        return MessageDigest.isEqual(storedKey, of(mechanism, password, salt, iterations).storedKey);
    }

    /** Returns whether one password would yield equal credentials, so that a difference proves that the passwords differ. */
    public boolean hasSaltOf(ScramCredential other) {
        return mechanism == other.mechanism && iterations == other.iterations && Arrays.equals(salt, other.salt);
    }

    public ScramMechanism mechanism() {
        return mechanism;
    }

    public int iterations() {
        return iterations;
    }

    public byte[] salt() {
        return salt.clone();
    }

    public byte[] storedKey() {
        return storedKey.clone();
    }

    public byte[] serverKey() {
        return serverKey.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ScramCredential credential
                && hasSaltOf(credential)
                && MessageDigest.isEqual(storedKey, credential.storedKey)
                && MessageDigest.isEqual(serverKey, credential.serverKey);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(salt);
    }

    @Override
    public String toString() {
        return mechanism.mechanismName() + " credential with " + iterations + " iterations";
    }
}
