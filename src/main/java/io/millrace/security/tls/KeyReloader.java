package io.millrace.security.tls;

import io.millrace.common.Clock;
import io.millrace.security.keys.Identity;
import io.millrace.security.keys.KeySource;
import io.millrace.security.keys.UnusableKeysException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The key material of one listener, loaded at startup and reloaded when its files or configs change. If the new keys
 * are unusable, the error is reported once and the old keys stay in use. Used by one thread at a time; performs file
 * I/O.
 */
public final class KeyReloader {
    private static final Logger log = LoggerFactory.getLogger(KeyReloader.class);
    private static final Duration EXPIRY_WARNING = Duration.ofDays(30);

    private final String port;
    private final Clock clock;
    private SourceVersion seen;
    private SourceVersion rejected;
    private LoadedKeys current;

    /** The key sources and the state of their files at load time. */
    private record SourceVersion(KeySource keys, KeySource trust, FileStamp keyFile, FileStamp trustFile) {
        static SourceVersion of(TlsSettings settings) {
            return new SourceVersion(
                    settings.keys(),
                    settings.trust(),
                    FileStamp.of(settings.keys().location()),
                    FileStamp.of(settings.trust().location()));
        }
    }

    /**
     * Loads the initial keys.
     *
     * @param port the listener's name in messages
     */
    public KeyReloader(String port, TlsSettings settings, Clock clock) throws UnusableKeysException {
        this.port = port;
        this.clock = clock;
        this.seen = SourceVersion.of(settings);
        this.rejected = seen;
        this.current = LoadedKeys.read(settings);
        logCertificateProblems();
    }

    public LoadedKeys current() {
        return current;
    }

    /** Puts new keys to use, or rejects them. */
    @FunctionalInterface
    public interface Installer {
        void install(TlsSettings settings, LoadedKeys keys) throws UnusableKeysException;
    }

    /** Checks for new keys and installs them. Returns empty if there are no usable new keys. */
    public Optional<LoadedKeys> maybeReload(TlsSettings now, Installer installer) {
        SourceVersion stamp = SourceVersion.of(now);
        if (stamp.equals(seen)) {
            return Optional.empty();
        }
        try {
            LoadedKeys read = LoadedKeys.read(now);
            CertificateChange.check(current, read, now, Instant.ofEpochMilli(clock.nowMs()));
            if (read.equals(current)) {
                seen = stamp;
                return Optional.empty();
            }
            installer.install(now, read);
            seen = stamp;
            current = read;
            log.info("{}: reloaded the certificate or the trusted CAs for new connections", port);
            logCertificateProblems();
            return Optional.of(read);
        } catch (UnusableKeysException unusable) {
            if (!stamp.equals(rejected)) {
                log.error(
                        "{}: failed to reload the changed TLS keys, keeping the previous ones: {}",
                        port,
                        unusable.getMessage());
            }
            rejected = stamp;
            return Optional.empty();
        }
    }

    private void logCertificateProblems() {
        Instant now = Instant.ofEpochMilli(clock.nowMs());
        for (Identity identity : current.identities()) {
            Instant end = identity.certificate().getNotAfter().toInstant();
            Duration left = Duration.between(now, end);
            Optional<String> defect = CertificateChange.defect(identity, current.trustedCertificates(), now);
            if (left.isNegative()) {
                log.error(
                        "{}: the certificate of {} expired on {}, and clients will reject it. Replace the certificate.",
                        port,
                        Identity.subject(identity.certificate()),
                        end);
            } else if (defect.isPresent()) {
                log.warn(
                        "{}: clients will reject the certificate of {}, which {}",
                        port,
                        Identity.subject(identity.certificate()),
                        defect.get());
            } else if (left.compareTo(EXPIRY_WARNING) < 0) {
                log.warn(
                        "{}: the certificate of {} expires on {}, in {} days",
                        port,
                        Identity.subject(identity.certificate()),
                        end,
                        left.toDays());
            }
        }
    }
}
