package io.millrace.security.keys;

import io.millrace.common.FileReasons;
import io.millrace.common.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * Where keys or trusted certificates are, in the terms of Kafka's {@code ssl.keystore.*} and {@code ssl.truststore.*}: a file in the
 * form of JKS, PKCS12 or PEM, or PEM texts in the config itself. Immutable.
 *
 * @param prefix of the config keys that messages name, such as {@code ssl.keystore}
 * @param type of the file, where the JDK knows it and its bytes do not tell; else of no importance
 * @param location of the file; empty when there is none
 * @param password of the file; a PEM file has none
 * @param keyPassword of the private key; empty: the password of the file
 * @param key a private key as PEM text; empty when there is none
 * @param certificates as PEM text: the chain of the key, or those to trust; empty when there are none
 */
public record KeySource(
        String prefix,
        String type,
        String location,
        Secret password,
        Secret keyPassword,
        Secret key,
        String certificates) {
    /** A file whose keys have the same password as itself. */
    public static KeySource file(String prefix, Path location, Secret password) {
        return new KeySource(prefix, "", location.toString(), password, Secret.NONE, Secret.NONE, "");
    }

    public boolean isEmpty() {
        return location.isEmpty() && key.isEmpty() && certificates.isEmpty();
    }

    /** All private keys with their certificates; at least one. */
    public List<Identity> identities() throws UnusableKeysException {
        List<Identity> identities = location.isEmpty() ? pasted() : keyFile().identities(keyPassword.or(password));
        if (identities.isEmpty()) {
            throw new UnusableKeysException(origin() + " contains no private key.");
        }
        return identities;
    }

    private List<Identity> pasted() throws UnusableKeysException {
        if (isEmpty()) {
            throw new UnusableKeysException("No TLS key is configured. Set " + prefix + ".location, or both " + prefix
                    + ".key and " + prefix + ".certificate.chain.");
        }
        if (key.isEmpty() || certificates.isEmpty()) {
            throw new UnusableKeysException(prefix + ".key and " + prefix
                    + ".certificate.chain must be set together, but only one of them is set.");
        }
        List<X509Certificate> chain =
                PemText.of(prefix + ".certificate.chain", certificates).certificates();
        return PemText.of(prefix + ".key", key.reveal()).identities(keyPassword.or(password), chain);
    }

    /** All certificates to trust; at least one. */
    public List<X509Certificate> authorities() throws UnusableKeysException {
        List<X509Certificate> found = location.isEmpty()
                ? PemText.of(prefix + ".certificates", certificates).certificates()
                : keyFile().certificates();
        if (found.isEmpty()) {
            throw new UnusableKeysException(origin() + " contains no trusted certificates"
                    + (password.isEmpty() && !location.isEmpty()
                            ? ", or is password-protected. If it is protected, set " + prefix + ".password."
                            : "."));
        }
        return found;
    }

    private KeyFile keyFile() throws UnusableKeysException {
        try {
            return new KeyFile(origin(), prefix, type, password, Files.readAllBytes(Path.of(location)));
        } catch (IOException unreadable) {
            throw new UnusableKeysException(
                    "Cannot read " + origin() + ": " + FileReasons.of(unreadable) + ".", unreadable);
        }
    }

    private String origin() {
        String key = prefix.endsWith("store") ? prefix + ".location" : prefix; // Some files have a key of their own.
        return location.isEmpty() ? prefix : "the file " + location + " (" + key + ")";
    }

    /** Says where the keys are, never what they are. */
    @Override
    public String toString() {
        return isEmpty() ? prefix + " (not set)" : origin();
    }
}
