package io.millrace.feature.mirror.source;

import io.millrace.metadata.MirrorLink;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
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
record SourceSettings(MirrorLink link, Optional<Path> directory) {
    private static final int TIMEOUT_MS = 15_000;

    /** The system property that lists the token endpoints that Kafka's client may contact. */
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    /** Returns the config merged with the file's current content. Blocks. */
    Map<String, Object> read() {
        Map<String, Object> settings = ofLink();
        directory.ifPresent(where -> settings.putAll(file(where.resolve(link.name() + ".properties"))));
        return safe(settings);
    }

    /** Returns the config without the file, so it may be incomplete. */
    Map<String, Object> ofLink() {
        Map<String, Object> settings = new HashMap<>();
        settings.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
        settings.put(CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
        settings.put(CommonClientConfigs.CLIENT_ID_CONFIG, "millrace-mirror-" + link.name());
        // The Kafka client's default buffer size limits throughput over long distances.
        settings.put(CommonClientConfigs.RECEIVE_BUFFER_CONFIG, -1);
        settings.putAll(link.source());
        return safe(settings);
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
        Properties found = new Properties();
        try (Reader text = Files.newBufferedReader(file)) {
            found.load(text);
        } catch (NoSuchFileException none) {
            return Map.of();
        } catch (IOException | IllegalArgumentException unreadable) {
            throw new ConfigException("Failed to read the properties file " + file + " on this broker: " + unreadable);
        }
        Map<String, Object> settings = new HashMap<>();
        found.forEach((name, value) -> settings.put(name.toString(), value));
        return settings;
    }
}
