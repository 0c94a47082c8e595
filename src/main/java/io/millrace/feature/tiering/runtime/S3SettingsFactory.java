package io.millrace.feature.tiering.runtime;

import io.millrace.common.config.RemoteStoreConfig;
import io.millrace.feature.tiering.s3.Checksums;
import io.millrace.feature.tiering.s3.Credentials;
import io.millrace.feature.tiering.s3.StoreAddress;
import io.millrace.feature.tiering.s3.StoreSettings;
import io.millrace.feature.tiering.s3.TransferThrottle;
import io.millrace.security.keys.KeySource;
import io.millrace.security.keys.KeyStores;
import io.millrace.security.keys.UnusableKeysException;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.TrustManagerFactory;

/** Builds the settings of each S3 client from the broker config. Immutable. */
final class S3SettingsFactory {
    private final RemoteStoreConfig config;
    private final Supplier<Credentials> credentials;
    private final Optional<TrustManagerFactory> trust;

    /** @throws IOException if the truststore is unusable */
    S3SettingsFactory(RemoteStoreConfig config, Supplier<Credentials> credentials) throws IOException {
        this.config = config;
        this.credentials = credentials;
        this.trust = trust(config);
    }

    private static Optional<TrustManagerFactory> trust(RemoteStoreConfig config) throws IOException {
        if (config.truststore().isEmpty()) {
            return Optional.empty();
        }
        KeySource file =
                KeySource.file("remote.store.truststore", config.truststore().get(), config.truststorePassword());
        try {
            return Optional.of(KeyStores.trustManagers(file.trustedCertificates()));
        } catch (UnusableKeysException unusable) {
            throw new IOException(unusable.getMessage(), unusable);
        }
    }

    StoreSettings settings(int connections, int attempts, TransferThrottle transferThrottle) {
        return new StoreSettings(
                new StoreAddress(config.endpoint(), config.region(), config.bucket(), config.pathStyle()),
                credentials,
                config.checksum() ? Checksums.CRC32C : Checksums.NONE,
                StoreSettings.PART_BYTES,
                connections,
                attempts,
                transferThrottle,
                trust);
    }
}
