package io.millrace.feature.tiering.identity;

import io.millrace.common.Secret;
import io.millrace.common.config.RemoteStoreConfig;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.feature.tiering.s3.CredentialSource;
import io.millrace.feature.tiering.s3.Credentials;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides keys from the config, the configured credentials file, or the environment, in that order. Thread-safe
 * because its mutable fields are volatile.
 */
final class StaticCredentials implements CredentialSource {
    private static final Logger log = LoggerFactory.getLogger(StaticCredentials.class);

    private final Vertx vertx;
    private final Optional<Path> file;
    private final Optional<String> profile;
    private volatile Credentials credentials = Credentials.NONE;
    private volatile Future<Credentials> periodicReload = Future.succeededFuture(Credentials.NONE);

    StaticCredentials(Vertx vertx, RemoteStoreConfig config, Map<String, String> environment) throws IOException {
        this.vertx = vertx;
        this.file = config.credentialsFile().filter(path -> config.accessKey().isEmpty());
        this.profile = Optional.ofNullable(environment.get("AWS_PROFILE"))
                .map(CredentialValue::unquote)
                .filter(name -> !name.isEmpty());
        if (file.isPresent()) {
            reload();
        } else if (config.accessKey().isPresent()) {
            credentials = new Credentials(config.accessKey().get(), config.secretKey(), Secret.NONE);
        } else {
            try {
                credentials = of(environment);
            } catch (IOException invalid) {
                throw new IOException("The environment variable " + invalid.getMessage() + ".", invalid);
            }
        }
    }

    @Override
    public Future<Credentials> current() {
        return Future.succeededFuture(credentials);
    }

    @Override
    public Future<Credentials> replace(Credentials rejected) {
        return file.isEmpty() ? current() : vertx.executeBlocking(this::reload, false);
    }

    @Override
    public void maintain() {
        if (file.isPresent() && periodicReload.isComplete()) { // A read that hangs must not block further threads.
            periodicReload = vertx.executeBlocking(this::reload, false);
        }
    }

    /** Keeps the current credentials if the file is unreadable or invalid. */
    private Credentials reload() {
        try {
            credentials = of(CredentialsFile.read(file.orElseThrow(), profile));
        } catch (IOException unreadable) {
            log.warn(
                    "Failed to read the remote storage credentials from {} (remote.store.credentials.file): {}",
                    file.orElseThrow(),
                    FileErrorMessages.describe(unreadable));
        }
        return credentials;
    }

    private static Credentials of(Map<String, String> fields) throws IOException {
        return new Credentials(
                value(fields, CredentialValue.ACCESS_KEY),
                Secret.of(value(fields, CredentialValue.SECRET_KEY)),
                Secret.of(value(fields, CredentialValue.SESSION_TOKEN)));
    }

    private static String value(Map<String, String> fields, String name) throws IOException {
        return CredentialValue.parse(name, fields.getOrDefault(name, ""));
    }
}
