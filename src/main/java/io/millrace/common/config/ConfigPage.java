package io.millrace.common.config;

import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.key.ConfigTable;
import java.util.List;
import java.util.Locale;

/** Generates {@code docs/configuration.md}: how to set configs, and a table of all broker, topic and group configs. */
public final class ConfigPage {
    private static final String HEADER = """
            # Configuration

            Millrace runs without any configuration. Configs that also exist in Kafka have the same name and meaning.
            [conf/millrace.properties](../conf/millrace.properties) lists every broker config with its default.

            ## Configuration sources

            Each source overrides the ones before it:

            1. The default value.
            2. The file given with `--config`. By default, `millrace start` uses `conf/millrace.properties`.
            3. Environment variables, such as `MILLRACE_LOG_SEGMENT_BYTES` for `log.segment.bytes`.
            4. `--dev`, which sets `auto.create.topics.enable=true`.
            5. `--set` options, such as `--set log.segment.bytes=104857600`. `--data DIR` is short for `--set log.dirs=DIR`.

            An unknown config is rejected, and the error suggests the closest match. An environment variable that looks like a misspelled config is ignored with a warning.

            Durations and sizes can have units: `3d`, `1h30m`, `10MB`, `1 GiB`. Size units are powers of 1024. Requests over the Kafka protocol accept only plain numbers, as in Kafka.

            The file can be encoded in UTF-8 or UTF-16. Escape backslashes in it (`log.dirs=C:\\\\data`), or use forward slashes (`C:/data`). `--set` options and environment variables need no escaping.

            You can use a Kafka broker's `server.properties`. `broker.id` and `log.dir` work as in Kafka, and controller listeners are ignored. Configs that do not apply to Millrace,
            such as those for thread pools, the controller quorum and ZooKeeper, have no effect. The broker logs them at startup, with the reasons. If ignoring a config would weaken
            security, the broker does not start.

            Configs marked † are dynamic. You can change them at runtime, for one broker or for the whole cluster, with `kafka-configs.sh` or any admin client.
            """;

    private ConfigPage() {}

    /** Renders the whole page from the tables of keys. */
    public static String render() {
        StringBuilder text = new StringBuilder(HEADER);
        append(text, "Broker configs", listed(ConfigTable.BROKER), true);
        append(text, "Topic configs", listed(ConfigTable.TOPIC), false);
        append(text, "Group configs", listed(ConfigTable.GROUP), false);
        append(
                text,
                "Group configs that DescribeConfigs returns only when set",
                ConfigTable.GROUP.keys().stream().filter(ConfigKey::hidden).toList(),
                false);
        return text.toString();
    }

    private static List<ConfigKey> listed(ConfigTable table) {
        return table.keys().stream().filter(key -> !key.hidden()).toList();
    }

    private static void append(StringBuilder text, String title, List<ConfigKey> keys, boolean marksDynamic) {
        text.append("\n## ")
                .append(title)
                .append("\n\n| Name | Default | Type and valid values | Description |\n| --- | --- | --- | --- |\n");
        for (ConfigKey key : keys) {
            text.append("| `").append(key.name()).append('`');
            text.append(marksDynamic && key.isDynamic() ? " †" : "").append(" | ");
            key.defaultValue()
                    .filter(value -> !value.isEmpty())
                    .ifPresent(value -> text.append('`').append(value).append("` "));
            text.append("| ").append(cell(typeAndValidValues(key)));
            text.append(" | ").append(cell(key.documentation())).append(" |\n");
        }
    }

    private static String typeAndValidValues(ConfigKey key) {
        String type = key.type().name().toLowerCase(Locale.ROOT);
        String allowed = key.validValues();
        if (allowed.startsWith("a " + type + " of ")) {
            return allowed.substring("a ".length());
        }
        return allowed.isEmpty() ? type : type + ": " + allowed;
    }

    private static String cell(String sentence) {
        return sentence.replace("|", "\\|");
    }
}
