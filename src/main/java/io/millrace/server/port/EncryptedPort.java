package io.millrace.server.port;

import io.millrace.common.Clock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.security.keys.CertificateAuthority;
import io.millrace.security.keys.Identity;
import io.millrace.security.keys.UnusableKeysException;
import io.millrace.security.own.GeneratedSecrets;
import io.millrace.security.own.RenewingCertificate;
import io.millrace.security.tls.ClientAuthMode;
import io.millrace.security.tls.KeyReloader;
import io.millrace.security.tls.LoadedKeys;
import io.millrace.security.tls.TlsSettings;
import io.millrace.security.transport.TlsPort;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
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
    private final Optional<RenewingCertificate> generated;
    private volatile LoadedKeys current;
    private Runnable reloadListener = () -> {};

    /**
     * Loads and tests the keys.
     *
     * @param settings extracts the port's TLS settings from the broker config
     * @throws IOException with a user-facing message, if the keys are unusable
     */
    EncryptedPort(
            String name,
            BrokerConfig startup,
            Function<BrokerConfig, TlsSettings> settings,
            boolean servesBrowsers,
            Clock clock)
            throws IOException {
        this.name = name;
        try {
            Optional<RenewingCertificate> generated =
                    settings.apply(startup).keys().isEmpty() ? generate(name, startup, clock) : Optional.empty();
            this.generated = generated;
            this.settings = settings.andThen(
                    port -> generated.isPresent() && port.keys().isEmpty()
                            ? port.withIdentity(generated.get().at(Instant.ofEpochMilli(clock.nowMs())))
                            : port);
            TlsSettings initial = this.settings.apply(startup);
            this.keys = new KeyReloader(name, initial, clock);
            this.tls = servesBrowsers && generated.isPresent()
                    ? new TlsPort(name, initial, keys.current(), generated.get()::byHostName)
                    : new TlsPort(name, initial, keys.current());
            if (initial.clientAuth() != ClientAuthMode.NONE
                    && keys.current().trustedCertificates().isEmpty()) {
                log.warn(
                        "{}: ssl.client.auth is set, but no client certificate is accepted until ssl.truststore.location is set",
                        name);
            }
        } catch (UnusableKeysException | IllegalArgumentException unusable) {
            throw new IOException("Cannot enable TLS for " + name + ": " + unusable.getMessage(), unusable);
        }
        this.current = keys.current();
    }

    /** A port without a keystore gets its certificate from the CA in {@code security.secrets.dir}. */
    private static Optional<RenewingCertificate> generate(String name, BrokerConfig startup, Clock clock)
            throws IOException, UnusableKeysException {
        if (startup.secretsDir().isEmpty()) {
            return Optional.empty();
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
        Instant now = Instant.ofEpochMilli(clock.nowMs());
        Identity.validityDefect(authority.certificate(), now)
                .ifPresent(defect -> log.error(
                        "{}: clients will reject the CA in {}, which {}. Correct this machine's clock, or replace the CA",
                        name,
                        startup.secretsDir().get(),
                        defect));
        return Optional.of(new RenewingCertificate(authority, CertificateNames.of(startup), now));
    }

    String name() {
        return name;
    }

    /** Returns the certificates that new clients check, each key's own one first. Any thread. */
    List<X509Certificate> certificates() {
        LoadedKeys loaded = current;
        List<X509Certificate> authorities = Stream.concat(
                        generated.map(RenewingCertificate::issuer).stream(), loaded.trustedCertificates().stream())
                .toList();
        return loaded.identities().stream()
                .flatMap(identity -> identity.path(authorities).stream())
                .toList();
    }

    Optional<RenewingCertificate> generated() {
        return generated;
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
            current = renewed;
            reloadListener.run();
        });
    }
}
