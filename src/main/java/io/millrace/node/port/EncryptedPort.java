package io.millrace.node.port;

import io.millrace.common.Clock;
import io.millrace.config.BrokerConfig;
import io.millrace.security.keys.UnusableKeysException;
import io.millrace.security.tls.LoadedKeys;
import io.millrace.security.tls.RenewedKeys;
import io.millrace.security.tls.TlsSettings;
import java.io.IOException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The keys of one port that speaks TLS, and whoever uses them. Confined to one thread at a time. */
final class EncryptedPort {
    private static final Logger log = LoggerFactory.getLogger(EncryptedPort.class);

    private final String name;
    private final Function<BrokerConfig, TlsSettings> settings;
    private final BrokerConfig startup;
    private final RenewedKeys keys;
    private Use use = (settings, keys) -> {};

    /** Takes new keys. */
    @FunctionalInterface
    interface Use {
        void accept(TlsSettings settings, LoadedKeys keys) throws UnusableKeysException;
    }

    /** Makes something of settings and keys. */
    @FunctionalInterface
    interface Making<T> {
        T of(TlsSettings settings, LoadedKeys keys) throws UnusableKeysException;
    }

    /**
     * Reads the keys.
     *
     * @param settings of the port among those of the node
     * @throws IOException with a sentence for a person about keys that cannot be used
     */
    EncryptedPort(String name, BrokerConfig startup, Function<BrokerConfig, TlsSettings> settings, Clock clock)
            throws IOException {
        this.name = name;
        this.startup = startup;
        this.settings = settings;
        try {
            this.keys = new RenewedKeys(name, settings.apply(startup), clock);
        } catch (UnusableKeysException | IllegalArgumentException unusable) {
            throw refused(unusable);
        }
    }

    private IOException refused(Exception unusable) {
        return new IOException("Cannot enable TLS for " + name + ": " + unusable.getMessage(), unusable);
    }

    <T> T make(Making<T> making) throws IOException {
        try {
            return making.of(settings.apply(startup), keys.current());
        } catch (UnusableKeysException unusable) {
            throw refused(unusable);
        }
    }

    /** Has new keys given to {@code use}. */
    void whenRenewed(Use use) {
        this.use = use;
    }

    /** Looks for new keys; reads files. */
    void look(BrokerConfig now) {
        TlsSettings current = settings.apply(now);
        keys.look(current).ifPresent(renewed -> {
            try {
                use.accept(current, renewed);
            } catch (UnusableKeysException unusable) {
                log.error(
                        "{}: cannot load the new TLS keys, keeping the previous ones: {}", name, unusable.getMessage());
            }
        });
    }
}
