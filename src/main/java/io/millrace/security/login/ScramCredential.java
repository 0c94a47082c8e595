package io.millrace.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.common.Secret;
import java.security.MessageDigest;
import java.util.Arrays;

/**
 * What a server keeps of a password (RFC 5802): enough to check it, too little to log in with. Immutable; shown nowhere.
 */
public final class ScramCredential {
    /** Java clients refuse fewer. */
    public static final int MIN_ROUNDS = 4_096;

    public static final int MAX_ROUNDS = 16_384;

    private final ScramMechanism mechanism;
    private final int rounds;
    private final byte[] salt;
    private final byte[] storedKey;
    private final byte[] serverKey;

    /** Takes over the bytes. */
    public ScramCredential(ScramMechanism mechanism, int rounds, byte[] salt, byte[] storedKey, byte[] serverKey) {
        this.mechanism = mechanism;
        this.rounds = rounds;
        this.salt = salt;
        this.storedKey = storedKey;
        this.serverKey = serverKey;
    }

    /** Makes one of a password; takes milliseconds. */
    public static ScramCredential of(ScramMechanism mechanism, Secret password, byte[] salt, int rounds) {
        return ofSalted(mechanism, mechanism.salted(password.reveal(), salt, rounds), salt, rounds);
    }

    /** Makes one of what a client has made of the password. */
    public static ScramCredential ofSalted(ScramMechanism mechanism, byte[] saltedPassword, byte[] salt, int rounds) {
        byte[] clientKey = mechanism.mac(saltedPassword, "Client Key".getBytes(UTF_8));
        byte[] serverKey = mechanism.mac(saltedPassword, "Server Key".getBytes(UTF_8));
        return new ScramCredential(mechanism, rounds, salt, mechanism.hash(clientKey), serverKey);
    }

    /** Whether this is the password; takes milliseconds. */
    boolean accepts(Secret password) {
        return MessageDigest.isEqual(storedKey, of(mechanism, password, salt, rounds).storedKey);
    }

    public ScramMechanism mechanism() {
        return mechanism;
    }

    public int rounds() {
        return rounds;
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
                && mechanism == credential.mechanism
                && rounds == credential.rounds
                && Arrays.equals(salt, credential.salt)
                && MessageDigest.isEqual(storedKey, credential.storedKey)
                && MessageDigest.isEqual(serverKey, credential.serverKey);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(salt);
    }

    @Override
    public String toString() {
        return mechanism.title() + " credential with " + rounds + " iterations";
    }
}
