package io.millrace.common.config;

import static io.millrace.common.config.RemoteStoreConfig.optionalText;

import io.millrace.common.Secret;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The configs for the cloud identity, the attributes of new objects and the proxy of remote storage. Values that
 * environment variables can supply too are validated when the client is created. Immutable.
 *
 * @param credentialsEndpoint replaces the default URL of the provider
 * @param storageClass the storage class of segments, in upper case
 */
public record RemoteAccessConfig(
        CredentialProvider provider,
        Optional<String> credentialsEndpoint,
        Optional<String> roleArn,
        Optional<String> tokenFile,
        Encryption encryption,
        Optional<String> kmsKeyId,
        Optional<String> storageClass,
        Proxy proxy) {
    private static final String PROVIDER = "remote.store.credentials.provider";
    private static final String ROLE = "remote.store.role.arn";
    private static final String TOKEN_FILE = "remote.store.web.identity.token.file";
    private static final String KMS_KEY = "remote.store.sse.kms.key.id";
    private static final String STORAGE_CLASS = "remote.store.storage.class";

    /** Objects in these classes must be restored before they can be read. */
    private static final Set<String> ARCHIVE_CLASSES = Set.of("GLACIER", "DEEP_ARCHIVE");

    /** The source of the credentials. */
    public enum CredentialProvider {
        AUTO,
        STATIC,
        WEB_IDENTITY,
        CONTAINER,
        INSTANCE,
        GCP
    }

    /** The server-side encryption that uploads request. */
    public enum Encryption {
        NONE,
        S3,
        KMS
    }

    /**
     * The HTTP proxy configs. Immutable.
     *
     * @param exclude a list in the format of NO_PROXY
     */
    public record Proxy(
            Optional<String> url,
            Optional<String> username,
            Secret password,
            String exclude,
            boolean fromEnvironment) {}

    static RemoteAccessConfig of(ConfigValues values) {
        return new RemoteAccessConfig(
                provider(values),
                optionalText(values, "remote.store.credentials.endpoint"),
                optionalText(values, ROLE),
                optionalText(values, TOKEN_FILE),
                Encryption.valueOf(constant(values.enumValue("remote.store.sse"))),
                optionalText(values, KMS_KEY),
                optionalText(values, STORAGE_CLASS).map(name -> name.toUpperCase(Locale.ROOT)),
                new Proxy(
                        optionalText(values, "remote.store.proxy.url"),
                        optionalText(values, "remote.store.proxy.username"),
                        values.secret("remote.store.proxy.password"),
                        optionalText(values, "remote.store.proxy.exclude").orElse(""),
                        values.flag("remote.store.proxy.from.environment")));
    }

    /** A platform sets the variables of an identity for the whole pod, so they alone must not end anonymous access. */
    private static CredentialProvider provider(ConfigValues values) {
        if (optionalText(values, PROVIDER).isPresent()) {
            return CredentialProvider.valueOf(constant(values.enumValue(PROVIDER)));
        }
        return firstSet(values, ROLE, TOKEN_FILE).isPresent() ? CredentialProvider.AUTO : CredentialProvider.STATIC;
    }

    private static String constant(String value) {
        return value.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** Returns an error message for an invalid value or a contradiction. */
    static Optional<String> validationError(ConfigValues values) {
        RemoteAccessConfig config = of(values);
        return config.identityError(values)
                .or(config::encryptionError)
                .or(config::storageClassError)
                .or(config::proxyError);
    }

    private Optional<String> identityError(ConfigValues values) {
        Optional<String> keys = firstSet(values, "remote.store.access.key", "remote.store.credentials.file");
        Optional<String> role = firstSet(values, ROLE, TOKEN_FILE);
        if (provider == CredentialProvider.AUTO) {
            return keys.flatMap(key -> role.map(other -> conflict(key, other)));
        }
        return keys.filter(key -> provider != CredentialProvider.STATIC)
                .or(() -> role.filter(key -> provider != CredentialProvider.WEB_IDENTITY))
                .map(key -> conflict(key, PROVIDER + "=" + values.enumValue(PROVIDER)));
    }

    private static Optional<String> firstSet(ConfigValues values, String... keys) {
        return Stream.of(keys)
                .filter(key -> optionalText(values, key).isPresent())
                .findFirst();
    }

    private static String conflict(String one, String other) {
        return one + " and " + other + " select different credentials for remote storage. Remove one of them.";
    }

    private Optional<String> encryptionError() {
        if (kmsKeyId.isEmpty()) {
            return encryption == Encryption.KMS && provider == CredentialProvider.GCP
                    ? Optional.of("remote.store.sse=kms requires " + KMS_KEY + " on Google Cloud Storage.")
                    : Optional.empty();
        }
        if (encryption != Encryption.KMS) {
            return Optional.of(KMS_KEY + " requires remote.store.sse=kms.");
        }
        return kmsKeyId.filter(id -> !id.matches("[!-~]+"))
                .map(id -> "Invalid value '" + id + "' for " + KMS_KEY
                        + ": it must be a key ID, ARN or alias, in ASCII and without spaces.");
    }

    private Optional<String> storageClassError() {
        return storageClass
                .filter(name -> ARCHIVE_CLASSES.contains(name) || !name.matches("[A-Z0-9_.-]+"))
                .map(name -> "Invalid value '" + name + "' for " + STORAGE_CLASS
                        + ": it must be a storage class whose objects can be read without a restore, such as"
                        + " STANDARD_IA or GLACIER_IR.");
    }

    private Optional<String> proxyError() {
        if (proxy.url().filter(url -> url.contains("@")).isPresent()) {
            return Optional.of("remote.store.proxy.url must not contain credentials, because its value is not hidden."
                    + " Use remote.store.proxy.username and remote.store.proxy.password.");
        }
        return proxy.username().isEmpty() == proxy.password().isEmpty()
                ? Optional.empty()
                : Optional.of("remote.store.proxy.username and remote.store.proxy.password must be set together.");
    }
}
