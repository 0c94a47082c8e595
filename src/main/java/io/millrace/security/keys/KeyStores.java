package io.millrace.security.keys;

import io.millrace.common.Quoted;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;

/** Keys and certificates in the shape in which the JDK and Netty take them. */
public final class KeyStores {
    /** Guards nothing: the store never leaves the memory that the keys are in anyway. */
    private static final char[] IN_MEMORY = "in-memory".toCharArray();

    private KeyStores() {}

    /**
     * What a server or client shows of itself. Of several identities the one is taken whose algorithm the other side knows.
     *
     * <p>The algorithm is SunX509, which decrypts the keys once; PKIX does it with each connection, for 20 ms.
     */
    public static KeyManagerFactory keyManagers(List<Identity> identities) throws UnusableKeysException {
        try {
            KeyStore store = empty();
            for (Identity identity : identities) {
                Certificate[] chain = identity.chain().toArray(Certificate[]::new);
                store.setKeyEntry("key-" + store.size(), identity.key(), IN_MEMORY, chain);
            }
            KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
            factory.init(store, IN_MEMORY);
            return factory;
        } catch (GeneralSecurityException unusable) {
            throw new UnusableKeysException(
                    "The keys cannot be used for TLS: " + Quoted.ended(unusable.getMessage()), unusable);
        }
    }

    /** What a server or client believes: whatever one of these has signed. */
    public static TrustManagerFactory trustManagers(List<X509Certificate> authorities) throws UnusableKeysException {
        try {
            KeyStore store = empty();
            for (X509Certificate authority : authorities) {
                store.setCertificateEntry("authority-" + store.size(), authority);
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return factory;
        } catch (GeneralSecurityException unusable) {
            throw new UnusableKeysException(
                    "Cannot load the trusted certificates: " + Quoted.ended(unusable.getMessage()), unusable);
        }
    }

    private static KeyStore empty() throws GeneralSecurityException {
        try {
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            return store;
        } catch (IOException impossible) {
            throw new IllegalStateException("cannot create an in-memory keystore", impossible);
        }
    }
}
