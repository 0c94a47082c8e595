package io.millrace.security.keys;

import io.millrace.common.Secret;
import io.millrace.common.text.EmbeddedMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a key store or certificate file. The format is detected from the first bytes, because the configured
 * type is often wrong. Immutable.
 */
final class KeyFile {
    private static final String PEM = "PEM";
    private static final String AUTO_DETECT = "(?i)JKS|JCEKS|PKCS12|PEM|";

    private final String origin;
    private final String prefix;
    private final String type;
    private final Secret password;
    private final byte[] bytes;

    /**
     * Takes ownership of the bytes.
     *
     * @param origin identifies the file in error messages
     * @param prefix the prefix of the config keys named in error messages
     */
    KeyFile(String origin, String prefix, String type, Secret password, byte[] bytes) {
        this.origin = origin;
        this.prefix = prefix;
        this.type = type;
        this.password = password;
        this.bytes = bytes;
    }

    private String format() {
        if (!type.matches(AUTO_DETECT)) {
            return type;
        }
        return switch (bytes.length < 4 ? 0 : bytes[0] & 0xff) {
            case 0xfe -> bytes[1] == (byte) 0xed ? "JKS" : PEM;
            case 0xce -> "JCEKS";
            case 0x30 -> "PKCS12";
            default -> PEM;
        };
    }

    List<Identity> identities(Secret keyPassword) throws UnusableKeysException {
        String form = format();
        if (form.equals(PEM)) {
            return PemText.of(origin, bytes).identities(keyPassword);
        }
        KeyStore store = store(form);
        List<Identity> identities = new ArrayList<>();
        try {
            for (String alias : Collections.list(store.aliases())) {
                if (store.isKeyEntry(alias)
                        && store.getKey(alias, keyPassword.reveal().toCharArray()) instanceof PrivateKey key) {
                    Certificate[] chain = store.getCertificateChain(alias);
                    if (chain == null) {
                        throw new UnusableKeysException("The certificate for the private key in " + origin
                                + " is missing or password-protected. If it is protected, set " + prefix
                                + ".password.");
                    }
                    identities.add(new Identity(
                            key,
                            Arrays.stream(chain)
                                    .map(X509Certificate.class::cast)
                                    .toList()));
                }
            }
        } catch (GeneralSecurityException wrongPassword) {
            throw new UnusableKeysException(
                    "Cannot decrypt the private key in " + origin
                            + ". Set ssl.key.password if the key password differs from the keystore password.",
                    wrongPassword);
        }
        return identities;
    }

    List<X509Certificate> certificates() throws UnusableKeysException {
        String form = format();
        if (form.equals(PEM)) {
            return PemText.of(origin, bytes).certificates();
        }
        KeyStore store = store(form);
        List<X509Certificate> found = new ArrayList<>();
        try {
            for (String alias : Collections.list(store.aliases())) {
                if (store.getCertificate(alias) instanceof X509Certificate certificate) {
                    found.add(certificate);
                }
            }
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("cannot list the entries of a loaded keystore", impossible);
        }
        return found;
    }

    private KeyStore store(String format) throws UnusableKeysException {
        try {
            if (!password.isEmpty()) {
                return store(format, password.reveal().toCharArray());
            }
            try {
                return store(format, new char[0]);
            } catch (IOException otherPassword) {
                return store(format, null); // Unencrypted content can be read without a password.
            }
        } catch (IOException | GeneralSecurityException unreadable) {
            boolean wrongPassword = unreadable.getCause() instanceof GeneralSecurityException;
            throw new UnusableKeysException(
                    wrongPassword
                            ? "Cannot open " + origin + ": the password in " + prefix + ".password is incorrect."
                            : "Cannot read " + origin + " as a keystore: "
                                    + EmbeddedMessage.asSentence(unreadable.getMessage()),
                    unreadable);
        }
    }

    private KeyStore store(String format, char @Nullable [] opening) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(format);
        store.load(new ByteArrayInputStream(bytes), opening);
        return store;
    }

    @Override
    public String toString() {
        return origin;
    }
}
