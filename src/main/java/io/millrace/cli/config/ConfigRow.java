package io.millrace.cli.config;

import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.Table;
import io.millrace.common.config.ConfigSource;
import io.millrace.common.config.ConfigValue;
import io.millrace.common.config.key.ConfigType;
import io.millrace.common.config.source.KafkaDefaults;
import io.millrace.common.text.OneLine;
import io.millrace.common.text.Redaction;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * A config with its effective value and its source. Immutable.
 *
 * @param value null if it is unset or sensitive
 * @param kafkaDefault Kafka's default, if a different default applies here
 */
record ConfigRow(
        String name,
        @Nullable String value,
        boolean sensitive,
        String source,
        @Nullable String kafkaDefault) {
    private static final String DEFAULT = "default";

    /** @param origins where each key was set */
    static ConfigRow of(ConfigValue config, Map<String, String> origins) {
        String name = config.key().name();
        String source = DEFAULT;
        if (config.source() != ConfigSource.DEFAULT) {
            String setAs = config.layers().get(0).name();
            source = origins.get(setAs) + alias(name, setAs);
        }
        return of(
                name,
                config.value().orElse(null),
                config.key().sensitive() || config.key().type() == ConfigType.PASSWORD,
                source);
    }

    static ConfigRow of(ConfigEntry entry) {
        String source = switch (entry.source()) {
            case DEFAULT_CONFIG -> DEFAULT;
            case DYNAMIC_DEFAULT_BROKER_CONFIG -> "dynamic cluster-wide config";
            default -> entry.source().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        };
        String setAs = entry.isDefault() || entry.synonyms().isEmpty()
                ? entry.name()
                : entry.synonyms().get(0).name();
        return of(entry.name(), entry.value(), entry.isSensitive(), source + alias(entry.name(), setAs));
    }

    private static ConfigRow of(String name, @Nullable String value, boolean sensitive, String source) {
        return new ConfigRow(
                name,
                sensitive || value == null ? null : Redaction.ofAddress(value),
                sensitive,
                source,
                source.equals(DEFAULT) ? KafkaDefaults.of(name).orElse(null) : null);
    }

    private static String alias(String name, String setAs) {
        return name.equals(setAs) ? "" : ", as " + setAs;
    }

    static void print(Console console, List<ConfigRow> rows) {
        Table table = new Table("NAME", "VALUE", "SOURCE");
        for (ConfigRow row : rows) {
            table.row(
                    row.name,
                    row.sensitive && !row.source.equals(DEFAULT)
                            ? Redaction.HIDDEN
                            : OneLine.of(Objects.requireNonNullElse(row.value, "")),
                    row.source + (row.kafkaDefault == null ? "" : " (Kafka: " + row.kafkaDefault + ")"));
        }
        table.print(console);
    }

    /** The JSON output of {@code config get} and {@code config set}. */
    record Listing(String resourceType, String resourceName, List<ConfigRow> configs) {
        /** Lists the given keys, or all keys if there are none. */
        static Listing of(ConfigResource resource, Config config, Collection<String> keys) {
            return new Listing(
                    resource.type().name().toLowerCase(Locale.ROOT),
                    resource.name(),
                    config.entries().stream()
                            .filter(entry -> keys.isEmpty() || keys.contains(entry.name()))
                            .map(ConfigRow::of)
                            .sorted(Comparator.comparing(ConfigRow::name))
                            .toList());
        }
    }
}
