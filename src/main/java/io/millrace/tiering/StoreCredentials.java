package io.millrace.tiering;

import io.millrace.common.FileReasons;
import io.millrace.common.Secret;
import io.millrace.config.RemoteStoreConfig;
import io.millrace.store.s3.Credentials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Who this node is to the object store: from its settings, else from a file that they name, else from the environment. Nobody else is asked.
 * Thread-safe because one immutable value is replaced.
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

    /** Reads the file again, if there is one; what it had stays where it cannot be read. */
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
                        FileReasons.of(unreadable));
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
