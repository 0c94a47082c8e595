package io.millrace.net.mirror;

import io.millrace.cluster.MirrorLink;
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
 * Settings of Kafka's clients for one link: those that it says itself, which all nodes know and whoever reads the metadata, and above them
 * those of a file of this node, which are nobody else's. Immutable.
 *
 * @param directory where a file for each link may be
 */
record SourceSettings(MirrorLink link, Optional<Path> directory) {
    private static final int TIMEOUT_MS = 15_000;

    /** Where Kafka's client looks up whether it may ask an address for a token. */
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    /** With the file as it is now; blocks. */
    Map<String, Object> read() {
        Map<String, Object> settings = ofLink();
        directory.ifPresent(where -> settings.putAll(file(where.resolve(link.name() + ".properties"))));
        return safe(settings);
    }

    /** Without the file, which may complete them. */
    Map<String, Object> ofLink() {
        Map<String, Object> settings = new HashMap<>();
        settings.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
        settings.put(CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
        settings.put(CommonClientConfigs.CLIENT_ID_CONFIG, "millrace-mirror-" + link.name());
        // A buffer of the size that Kafka's clients choose holds back what comes from far away.
        settings.put(CommonClientConfigs.RECEIVE_BUFFER_CONFIG, -1);
        settings.putAll(link.source());
        return safe(settings);
    }

    private static Map<String, Object> safe(Map<String, Object> settings) {
        // They would read files of this node for whoever makes a link.
        settings.keySet().removeIf(name -> name.startsWith("config.providers"));
        settings.put(AdminClientConfig.ENABLE_METRICS_PUSH_CONFIG, false);
        settings.put(AdminClientConfig.METRIC_REPORTER_CLASSES_CONFIG, "");
        // Whoever may make a link says where this node connects to, so nobody else has to allow it; files are another
        // matter.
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
