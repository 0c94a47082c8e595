package io.millrace.server.container;

import io.millrace.common.FileErrorMessages;
import io.millrace.common.config.ConfigException;
import io.millrace.common.config.ConfigSources;
import io.millrace.common.config.KafkaSynonyms;
import io.millrace.common.config.key.ConfigTable;
import io.millrace.common.config.key.PortKeys;
import io.millrace.common.text.PropertiesFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The configs that a container was given for Kafka. As in Kafka, unknown ones do not prevent startup, unless the broker
 * would be less secure without them. Confined to the startup thread.
 */
final class KafkaConfigs {
    /** What remains of {@code KAFKA_CFG_}, the prefix of Bitnami's image. */
    static final String BITNAMI_PREFIX = "cfg.";

    private static final int MAX_EDIT_DISTANCE = 2;
    private static final Pattern SECURITY_KEY = Pattern.compile(
            "(ssl|sasl|authorizer|audit|listener\\.security|cluster\\.(ca|tls)|http\\.(login|tls))\\b.*");
    private static final Set<String> POLICIES =
            Set.of("create.topic.policy.class.name", "alter.config.policy.class.name");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[^}:]+:[^}]*}");

    private record Value(String text, String origin) {}

    private final Map<String, Value> values = new TreeMap<>();

    void put(String name, String value, String origin) {
        values.put(name, new Value(value, origin));
    }

    void putAll(Path file) throws ConfigException {
        try {
            PropertiesFile.read(file).forEach((name, value) -> put(name, value, "file " + file));
        } catch (IOException unreadable) {
            throw new ConfigException(
                    "Cannot read the config file " + file + ": " + FileErrorMessages.describe(unreadable) + ".",
                    unreadable);
        }
    }

    /**
     * Adds the known configs, and warns of the others.
     *
     * @throws ConfigException with one message per config that must not be ignored
     */
    void addTo(ConfigSources sources, Consumer<String> warnings) throws ConfigException {
        List<String> errors = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        for (String given : KafkaSynonyms.synonymsFirst(values.keySet())) {
            Value value = values.getOrDefault(given, new Value("", ""));
            String name = withListenerName(given);
            error(name, value.text()).ifPresent(error -> errors.add(error + " (" + value.origin() + ")"));
            if (!sources.tryAdd(name, value.text(), value.origin())) {
                unknown.add(name + " (" + value.origin()
                        + nearest(name)
                                .map(key -> "; did you mean " + key + "?")
                                .orElse("") + ")");
            }
        }
        if (!errors.isEmpty()) {
            throw new ConfigException(String.join("\n", errors));
        }
        if (!unknown.isEmpty()) {
            warnings.accept("Ignoring unknown configs: " + String.join(", ", unknown) + ".");
        }
    }

    private Optional<String> error(String name, String value) {
        if (name.startsWith(BITNAMI_PREFIX)) {
            return Optional.of("The prefix KAFKA_CFG_ of Bitnami's image is not supported. Use the prefix KAFKA_.");
        }
        if (POLICIES.contains(name) && !value.isBlank()) {
            return Optional.of("Cannot enforce " + name + ": Kafka plugin classes are not supported. Remove this config"
                    + " if the broker can run without the policy.");
        }
        if (!text("config.providers").isBlank() && PLACEHOLDER.matcher(value).find()) {
            return Optional.of("Cannot resolve the placeholder in " + name + ": config providers are not supported. Set"
                    + " the value itself. To read a password from a file, set " + name + ".file.");
        }
        String plain =
                name.replaceFirst("^listener\\.name\\.[^.]+\\.((plain|gssapi|oauthbearer|scram-sha-\\d+)\\.)?", "");
        if (ConfigTable.BROKER.find(plain).isPresent()
                || ConfigTable.KAFKA.find(plain).isPresent()) {
            return Optional.empty();
        }
        return nearest(plain)
                .filter(key -> SECURITY_KEY.matcher(key).matches())
                .map(key -> "Unknown config " + name + ". Did you mean " + key + "? Correct or remove it.");
    }

    private static Optional<String> nearest(String name) {
        return ConfigTable.BROKER.nearest(name, MAX_EDIT_DISTANCE);
    }

    /**
     * Restores the underscores and hyphens of the listener and the mechanism in a per-listener key. People often write
     * them as one underscore, which turns into a dot, and the key would then apply to no listener.
     */
    private String withListenerName(String name) {
        if (ConfigTable.BROKER.find(name).isPresent()) {
            return name;
        }
        return Stream.of("listeners", "advertised.listeners")
                .flatMap(key -> Arrays.stream(text(key).split(",", -1)))
                .map(listener -> PortKeys.prefix(listener.strip().split("://", 2)[0]))
                .filter(prefix -> dotted(name).startsWith(dotted(prefix)))
                .max(Comparator.comparing(String::length))
                .map(prefix -> prefix + name.substring(prefix.length()).replaceFirst("^scram[._]sha[._]", "scram-sha-"))
                .orElse(name);
    }

    private static String dotted(String name) {
        return name.replace('_', '.').replace('-', '.');
    }

    private String text(String name) {
        return Optional.ofNullable(values.get(name)).map(Value::text).orElse("");
    }
}
