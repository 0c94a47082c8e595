package io.millrace.common.config;

import io.millrace.common.Secret;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Typed remote storage configs for tiered storage. Immutable.
 *
 * @param endpoint empty for the public endpoint of the cloud
 * @param region empty if it comes from the environment or is the default
 * @param accessKey empty if it comes from a file or the environment
 * @param credentialsFile a credentials file in the format of the AWS tools
 * @param checksum whether uploads include a checksum
 * @param intervalMs how often a leader checks for segments to upload
 * @param orphanAgeMs the age at which unreferenced objects are deleted, and the interval between scans for them
 * @param backupIntervalMs the interval between backups of the metadata and compacted logs; negative disables them
 * @param copyBytesPerSecond the rate limit for all uploads of the broker
 * @param fetchBytesPerSecond the rate limit for all remote reads of the broker
 * @param pricePerGbMonth the storage price, in any currency
 * @param pricePer1000Writes the price of PUT, POST and LIST requests
 * @param pricePer1000Reads the price of GET requests
 * @param cacheBytes the size of the disk cache for remote reads
 */
public record RemoteStoreConfig(
        Optional<URI> endpoint,
        Optional<String> region,
        String bucket,
        boolean pathStyle,
        String prefix,
        Optional<String> accessKey,
        Secret secretKey,
        Optional<Path> credentialsFile,
        RemoteAccessConfig access,
        Optional<Path> truststore,
        Secret truststorePassword,
        boolean checksum,
        long intervalMs,
        long deleteDelayMs,
        long orphanAgeMs,

        long backupIntervalMs,
        long copyBytesPerSecond,
        long fetchBytesPerSecond,
        double pricePerGbMonth,
        double pricePer1000Writes,
        double pricePer1000Reads,
        long cacheBytes) {
    static final String ENABLE = "remote.log.storage.system.enable";
    private static final Pattern HOST_LABEL = Pattern.compile("[a-z0-9-]+");
    private static final Pattern NOT_A_FOLDER = Pattern.compile("(^|/)\\.{0,2}/|[\\\\\\p{Cntrl}]");

    static Optional<RemoteStoreConfig> of(ConfigValues values) {
        if (!isEnabled(values) || validationError(values).isPresent()) {
            return Optional.empty();
        }
        Optional<String> endpoint = optionalText(values, "remote.store.endpoint");
        String bucket = optionalText(values, "remote.store.bucket").orElseThrow();
        // The wildcard certificate of AWS covers one label of a host name, so it never covers a bucket with dots.
        boolean pathStyle = (endpoint.isEmpty() && !HOST_LABEL.matcher(bucket).matches())
                || values.optionalFlag("remote.store.path.style").orElse(endpoint.isPresent());
        return Optional.of(new RemoteStoreConfig(
                endpoint.map(URI::create),
                values.text("remote.store.region")
                        .map(String::trim)
                        .filter(region -> endpoint.isPresent() || !region.isEmpty()),
                bucket,
                pathStyle,
                prefix(optionalText(values, "remote.store.prefix").orElse("")),
                optionalText(values, "remote.store.access.key"),
                values.secret("remote.store.secret.key"),
                optionalText(values, "remote.store.credentials.file").map(Path::of),
                RemoteAccessConfig.of(values),
                optionalText(values, "remote.store.truststore.location").map(Path::of),
                values.secret("remote.store.truststore.password"),
                values.enumValue("remote.store.checksum").equals("crc32c"),
                values.number("remote.log.manager.task.interval.ms"),
                values.number("remote.delete.delay.ms"),
                values.number("remote.orphan.age.ms"),
                values.number("remote.backup.interval.ms"),
                values.number("remote.log.manager.copy.max.bytes.per.second"),
                values.number("remote.log.manager.fetch.max.bytes.per.second"),
                values.decimal("remote.store.price.gb.month"),
                values.decimal("remote.store.price.1000.writes"),
                values.decimal("remote.store.price.1000.reads"),
                values.number("remote.cache.bytes")));
    }

    /** Tiered storage needs the flag and a bucket. A Kafka configuration can have the flag alone, for a plugin with other storage. */
    static boolean isEnabled(ConfigValues values) {
        return values.flag(ENABLE)
                && optionalText(values, "remote.store.bucket").isPresent();
    }

    static Optional<String> warning(ConfigValues values) {
        return values.flag(ENABLE) && !isEnabled(values)
                ? Optional.of(
                        "Tiered storage is disabled: " + ENABLE + "=true has no effect without remote.store.bucket.")
                : Optional.empty();
    }

    private static String prefix(String optionalText) {
        return optionalText.isEmpty() || optionalText.endsWith("/") ? optionalText : optionalText + "/";
    }

    static Optional<String> optionalText(ConfigValues values, String key) {
        return values.text(key).map(String::trim).filter(text -> !text.isEmpty());
    }

    /**
     * Returns an error message for a missing or invalid config, or empty if all are valid or tiered storage is
     * disabled.
     */
    static Optional<String> validationError(ConfigValues values) {
        if (!isEnabled(values)) {
            return Optional.empty();
        }
        if (optionalText(values, "remote.store.access.key").isPresent()
                && values.secret("remote.store.secret.key").isEmpty()) {
            return Optional.of("remote.store.access.key requires remote.store.secret.key.");
        }
        String bucket = optionalText(values, "remote.store.bucket").orElseThrow();
        if (bucket.contains("/")) {
            return Optional.of("Invalid value '" + bucket
                    + "' for remote.store.bucket: it must be a bucket name only. Use remote.store.prefix for a path"
                    + " within the bucket.");
        }
        String prefix = optionalText(values, "remote.store.prefix").orElse("");
        if (NOT_A_FOLDER.matcher(prefix(prefix)).find()) {
            return Optional.of("Invalid value '" + prefix
                    + "' for remote.store.prefix: it must not contain a leading slash, consecutive slashes, . or .."
                    + " segments, backslashes or control characters, because object stores handle them"
                    + " inconsistently. Use a prefix such as kafka/prod.");
        }
        return optionalText(values, "remote.store.endpoint")
                .filter(text -> !isAddress(text))
                .map(text -> "Invalid value '" + text
                        + "' for remote.store.endpoint: it must be an http:// or https:// URL with a host and no path.")
                .or(() -> RemoteAccessConfig.validationError(values));
    }

    private static boolean isAddress(String text) {
        try {
            URI address = new URI(text);
            String scheme = String.valueOf(address.getScheme()).toLowerCase(Locale.ROOT);
            String path = String.valueOf(address.getPath());
            return (scheme.equals("http") || scheme.equals("https"))
                    && address.getHost() != null
                    && (path.isEmpty() || path.equals("/"));
        } catch (URISyntaxException malformed) {
            return false;
        }
    }
}
