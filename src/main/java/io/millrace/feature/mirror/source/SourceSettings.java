package io.millrace.feature.mirror.source;

import io.millrace.common.text.PropertiesFile;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.security.plugin.SaslPlugins;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SaslConfigs;

/**
 * The Kafka client config of one link. The link's own configs are visible to all brokers and to any reader of the
 * metadata. They are overridden by a file that is private to this broker. Immutable.
 *
 * @param directory the directory that may contain a file for each link
 */
record SourceSettings(MirrorLink link, Optional<Path> directory, SaslPlugins plugins) {
    private static final int TIMEOUT_MS = 15_000;

    /** The system property that lists the token endpoints that Kafka's client may contact. */
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    /**
     * Runs an action that creates a client from the config, with the SASL plugins available. Blocks.
     *
     * @throws ConfigException if the config is not allowed, or if a plugin or a keystore that it needs is unusable
     */
    <T> T withClientConfig(Function<Map<String, Object>, T> action) {
        try {
            return plugins.call(() -> action.apply(read()));
        } catch (RuntimeException | LinkageError failure) {
            Optional<String> explained =
                    plugins.explain(failure).or(() -> SourceErrors.ofKeystore(failure, this::read));
            if (explained.isPresent()) {
                throw (ConfigException) new ConfigException(explained.get()).initCause(failure);
            }
            throw failure;
        }
    }

    /** Returns the config merged with the file's current content. Only the operator's file is not restricted. Blocks. */
    Map<String, Object> read() {
        Map<String, Object> local = directory
                .map(where -> file(where.resolve(link.name() + ".properties")))
                .orElse(Map.of());
        Map<String, Object> settings = defaults();
        settings.putAll(LinkRestrictions.apply(link.source(), local, plugins));
        settings.putAll(local);
        return safe(settings);
    }

    /** Returns the config without the file and without class names, so it may be incomplete. Does not block. */
    Map<String, Object> ofLink() {
        Map<String, Object> settings = defaults();
        settings.putAll(link.source());
        settings.keySet().removeIf(LinkRestrictions::namesClass);
        return safe(settings);
    }

    private Map<String, Object> defaults() {
        Map<String, Object> settings = new HashMap<>();
        settings.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
        settings.put(CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
        settings.put(CommonClientConfigs.CLIENT_ID_CONFIG, "millrace-mirror-" + link.name());
        // The Kafka client's default buffer size limits throughput over long distances.
        settings.put(CommonClientConfigs.RECEIVE_BUFFER_CONFIG, -1);
        return settings;
    }

    private static Map<String, Object> safe(Map<String, Object> settings) {
        // Config providers would let the creator of a link read this broker's files.
        settings.keySet().removeIf(name -> name.startsWith("config.providers"));
        settings.put(AdminClientConfig.ENABLE_METRICS_PUSH_CONFIG, false);
        settings.put(AdminClientConfig.METRIC_REPORTER_CLASSES_CONFIG, "");
        // The creator of a link already decides where this broker connects, so HTTP URLs need no further approval. File
        // URLs do.
        if (settings.get(SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL) instanceof String url
                && url.startsWith("http")) {
            System.getProperties()
                    .merge(
                            ALLOWED_URLS,
                            url,
                            (before, more) -> (before + ",").contains(more + ",") ? before : before + "," + more);
        }
        return settings;
    }

    private static Map<String, Object> file(Path file) {
        try {
            return new HashMap<>(PropertiesFile.read(file));
        } catch (NoSuchFileException none) {
            return new HashMap<>();
        } catch (IOException unreadable) {
            throw new ConfigException("Failed to read the properties file " + file + " on this broker: " + unreadable);
        }
    }
}
