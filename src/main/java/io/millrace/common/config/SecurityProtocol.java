package io.millrace.common.config;

import java.util.Locale;
import java.util.Optional;

/** The security protocol of a listener. The names are Kafka's. */
public enum SecurityProtocol {
    PLAINTEXT(false, false),
    SSL(true, false),
    SASL_PLAINTEXT(false, true),
    SASL_SSL(true, true);

    private final boolean encrypted;
    private final boolean sasl;

    SecurityProtocol(boolean encrypted, boolean sasl) {
        this.encrypted = encrypted;
        this.sasl = sasl;
    }

    static Optional<SecurityProtocol> named(String name) {
        try {
            return Optional.of(valueOf(name.trim().toUpperCase(Locale.ROOT)));
        } catch (IllegalArgumentException none) {
            return Optional.empty();
        }
    }

    /** Whether the protocol uses TLS. */
    public boolean isEncrypted() {
        return encrypted;
    }

    /** Whether clients must first authenticate with SASL. */
    public boolean usesSasl() {
        return sasl;
    }
}
