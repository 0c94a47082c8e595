package io.millrace.server.port;

import io.millrace.common.Clock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.Listener;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.security.keys.CertificateAuthority;
import io.millrace.security.keys.Identity;
import io.millrace.security.keys.UnusableKeysException;
import io.millrace.security.own.GeneratedSecrets;
import io.millrace.security.own.RenewingCertificate;
import io.millrace.security.tls.ClientAuthMode;
import io.millrace.security.tls.KeyReloader;
import io.millrace.security.tls.TlsSettings;
import io.millrace.security.transport.TlsPort;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys of one TLS port, and the context that uses them. Confined to one thread at a time.
 */
final class EncryptedPort {

    private static final Logger log = LoggerFactory.getLogger(EncryptedPort.class);

    private final String name;
    private final Function<BrokerConfig, TlsSettings> settings;
    private final TlsPort tls;
    private final KeyReloader keys;
    private volatile List<Identity> identities;
    private Runnable reloadListener = () -> {};

    /**
     * Loads and tests the keys.
     *
     * @param settings extracts the port's TLS settings from the broker config
     * @throws IOException with a user-facing message, if the keys are unusable
     */
    EncryptedPort(String name, BrokerConfig startup, Function<BrokerConfig, TlsSettings> settings, Clock clock)
            throws IOException {
        this.name = name;
        try {
            this.settings = withGeneratedKeys(name, startup, settings, clock);
            TlsSettings initial = this.settings.apply(startup);
            this.keys = new KeyReloader(name, initial, clock);
            this.tls = new TlsPort(name, initial, keys.current());
            if (initial.clientAuth() != ClientAuthMode.NONE
                    && keys.current().trustedCertificates().isEmpty()) {
                log.warn(
                        "{}: ssl.client.auth is set, but no client certificate is accepted until ssl.truststore.location is set",
                        name);
            }
        } catch (UnusableKeysException | IllegalArgumentException unusable) {
            throw new IOException("Cannot enable TLS for " + name + ": " + unusable.getMessage(), unusable);
        }
        this.identities = keys.current().identities();
    }

    /** A port without a keystore gets its certificate from the CA in {@code security.secrets.dir}. */
    private static Function<BrokerConfig, TlsSettings> withGeneratedKeys(
            String name, BrokerConfig startup, Function<BrokerConfig, TlsSettings> configured, Clock clock)
            throws IOException, UnusableKeysException {
        if (startup.secretsDir().isEmpty() || !configured.apply(startup).keys().isEmpty()) {
            return configured;
        }
        CertificateAuthority authority;
        try {
            GeneratedSecrets secrets = new GeneratedSecrets(startup.secretsDir().get());
            authority = secrets.authority();
            if (secrets.isExposed()) {
                log.warn(
                        "{}: every user of this machine can read the key of the CA. Run 'chmod o-r {}/*'",
                        name,
                        secrets.directory());
            }
        } catch (IOException unreadable) {
            throw new UnusableKeysException(
                    "Cannot read the CA in security.secrets.dir: " + FileErrorMessages.describe(unreadable)
                            + ". Copy all files that 'millrace cluster init' wrote for this host, and make the broker's"
                            + " user their owner.",
                    unreadable);
        }
        List<String> hosts = Stream.concat(
                        startup.listeners().stream().map(Listener::host),
                        Stream.of(startup.http().host()))
                .toList();
        RenewingCertificate certificate = new RenewingCertificate(
                authority, SecureListenerSetup.names(startup, hosts), Instant.ofEpochMilli(clock.nowMs()));
        return configured.andThen(port ->
                port.keys().isEmpty() ? port.withIdentity(certificate.at(Instant.ofEpochMilli(clock.nowMs()))) : port);
    }

    String name() {
        return name;
    }

    /** Returns the identities that new connections get. Any thread. */
    List<Identity> identities() {
        return identities;
    }

    TlsPort tls() {
        return tls;
    }

    /** Sets the action that follows each reload. */
    void onReload(Runnable reloadListener) {
        this.reloadListener = reloadListener;
    }

    /** Checks for new keys. Performs blocking file I/O. */
    void reloadIfChanged(BrokerConfig now) {
        keys.maybeReload(settings.apply(now), tls::reloadKeys).ifPresent(renewed -> {
            identities = renewed.identities();
            reloadListener.run();
        });
    }
}
