package io.millrace.security.keys;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Locale;
import java.util.Map;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/** Gives a client the identity for the host name that it asks for (SNI), or else the default one. Immutable. */
public final class ServerNameKeys extends X509ExtendedKeyManager {
    private static final String DEFAULT = "*";

    private final Identity fallback;
    private final Map<String, Identity> byHostName;

    /** @param byHostName has lowercase names, and keys of the same type as {@code fallback} */
    public ServerNameKeys(Identity fallback, Map<String, Identity> byHostName) {
        this.fallback = fallback;
        this.byHostName = Map.copyOf(byHostName);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(String keyType, Principal @Nullable [] issuers, SSLEngine engine) {
        if (!fallback.key().getAlgorithm().equals(keyType)) {
            return null;
        }
        if (engine.getHandshakeSession() instanceof ExtendedSSLSession session) {
            for (var requested : session.getRequestedServerNames()) {
                if (requested instanceof SNIHostName host) {
                    String name = host.getAsciiName().toLowerCase(Locale.ROOT);
                    return byHostName.containsKey(name) ? name : DEFAULT;
                }
            }
        }
        return DEFAULT;
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return byHostName.getOrDefault(alias, fallback).chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return byHostName.getOrDefault(alias, fallback).key();
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return fallback.key().getAlgorithm().equals(keyType) ? new String[] {DEFAULT} : null;
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, Socket socket) {
        return fallback.key().getAlgorithm().equals(keyType) ? DEFAULT : null;
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return null;
    }

    @Override
    public @Nullable String chooseClientAlias(String[] keyTypes, Principal @Nullable [] issuers, Socket socket) {
        return null;
    }
}
