package io.millrace.feature.tiering.runtime;

import io.millrace.common.FileErrorMessages;
import io.millrace.common.Secret;
import io.millrace.common.config.RemoteStoreConfig;
import io.millrace.feature.tiering.s3.Credentials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the broker's S3 credentials from its config, the configured credentials file, or the environment, in that
 * order. No other source is queried. Thread-safe because it swaps one immutable value.
 */
final class StoreCredentials implements Supplier<Credentials> {
    private static final Logger log = LoggerFactory.getLogger(StoreCredentials.class);

    private final RemoteStoreConfig config;
    private final Map<String, String> environment;
    private volatile Credentials credentials = new Credentials("", Secret.NONE, Secret.NONE);

    StoreCredentials(RemoteStoreConfig config, Map<String, String> environment) {
        this.config = config;
        this.environment = environment;
        refresh();
    }

    /** Reloads the credentials file, if there is one. Keeps the current credentials if the file is unreadable. */
    void refresh() {
        if (config.accessKey().isPresent()) {
            credentials = new Credentials(config.accessKey().get(), config.secretKey(), Secret.NONE);
        } else if (config.credentialsFile().isPresent()) {
            Path file = config.credentialsFile().get();
            try {
                credentials = of(CredentialsFile.read(file, Optional.ofNullable(environment.get("AWS_PROFILE"))));
            } catch (IOException unreadable) {
                log.warn(
                        "Failed to read the remote storage credentials from {} (remote.store.credentials.file): {}",
                        file,
                        FileErrorMessages.describe(unreadable));
            }
        } else {
            credentials = of(environment);
        }
    }

    private static Credentials of(Map<String, String> fields) {
        return new Credentials(
                fields.getOrDefault("AWS_ACCESS_KEY_ID", ""),
                Secret.of(fields.getOrDefault("AWS_SECRET_ACCESS_KEY", "")),
                Secret.of(fields.getOrDefault("AWS_SESSION_TOKEN", "")));
    }

    @Override
    public Credentials get() {
        return credentials;
    }
}
