package io.millrace.common.config.reference;

import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.key.ConfigTable;
import io.millrace.common.config.source.KafkaDefaults;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Generates {@code docs/reference/configuration.md}: how to set configs, and a table of all broker, topic and group configs. */
public final class ConfigPage {
    private static final String HEADER = """
            # Configuration

            Millrace runs without any configuration. Configs that also exist in Kafka have the same name and meaning.
            [conf/millrace.properties](../../conf/millrace.properties) lists the broker configs with their defaults.
            `millrace start` [fits the default numbers of threads to the CPUs](sizing.md#jvm-defaults).

            ## Configuration sources

            The jar, `bin/millrace`, the [container image](../guides/docker.md) and the [test broker](../guides/testing.md#junit) use the same order. Each source overrides the ones before it:

            1. The default value. The image and the test broker have their own defaults for addresses and directories.
            2. In the image, Kafka's [mounted file and `KAFKA_*` variables](docker.md#kafka-variables).
            3. The file given with `--config`. Without that option, `bin/millrace` uses `conf/millrace.properties`.
            4. Environment variables, such as `MILLRACE_LOG_SEGMENT_BYTES` for `log.segment.bytes`. The test broker does not inherit them.
            5. `--dev`, which sets `auto.create.topics.enable=true` and `deleted.topics.retention.ms=0`. It also changes the default of `group.initial.rebalance.delay.ms` to 0.
            6. `--set` options, such as `--set log.segment.bytes=104857600`. `--data DIR` is short for `--set log.dirs=DIR`.
            7. Dynamic configs, marked † below: first those for all brokers, then those for one broker. Change them with `millrace config set`, `kafka-configs.sh` or any admin client.

            The file can be encoded in UTF-8 or UTF-16. Escape backslashes in it (`log.dirs=C:\\\\data`), or use forward slashes (`C:/data`). `--set` options and environment variables need no escaping.
            `${config.dir}` at the start of a value in the file stands for the directory of that file.

            ## Checking and changing configs

            ```sh
            millrace config check server.properties                      # all problems, and the file, variable or option behind each value
            millrace config check --topic orders --set retention.ms=1w   # would the broker accept this change?
            millrace config get --topic orders retention.ms              # also --group, --broker ID and --all-brokers
            millrace config set --all-brokers log.retention.bytes=10Gi
            millrace config set --group billing --delete consumer.session.timeout.ms
            ```

            `config check` reads the same sources as `start`, and opens the keystores. It exits with 2 if there are errors. It does not check that addresses resolve or ports are free. Secrets are never shown.

            ## Durations and sizes

            Configs and options accept durations such as `15min`, `1h30m`, `1w` or `PT15M`, and sizes such as `10MB` or `10Gi`. Size units are powers of 1024. There is no unit for months: as a duration, `6M`
            means 6 minutes and causes a warning. Requests over the Kafka protocol accept only plain numbers, as in Kafka.

            ## Secrets and config providers

            To read a password from a file, append `.file` to its key. Kafka's config providers work too:

            ```properties
            config.providers=env
            config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
            ssl.keystore.password=${env:KEYSTORE_PASSWORD}
            ```

            | Class | Placeholder | Restriction in `config.providers.NAME.param.` |
            | --- | --- | --- |
            | `EnvVarConfigProvider` | `${NAME:VARIABLE}` | `allowlist.pattern` |
            | `FileConfigProvider` | `${NAME:/path/to/file.properties:key}` | `allowed.paths` |
            | `DirectoryConfigProvider` | `${NAME:/directory:file}`, without the file's final line break | `allowed.paths` |

            Placeholders are resolved at startup, and not in dynamic configs. Unlike in Kafka, one that cannot be resolved prevents startup. So does a password that is still a placeholder, such as `${ADMIN_PW}`.

            ## Kafka's server.properties

            You can use a Kafka broker's file. `broker.id`, `log.dir`, `port`, `host.name`, `advertised.port` and `advertised.host.name` work as they do or did in Kafka, and controller listeners are ignored.
            The broker runs standalone unless you set `cluster`, or `kafka.compatibility.enable=true` to [derive the cluster](docker.md#clusters) from the KRaft configs. [Broker configs](#broker-configs) shows
            where Kafka has another default. Most notably, **topics are not created automatically**.

            | A config that has no effect | Result |
            | --- | --- |
            | A custom authorizer, callback handler, token validator, principal builder or policy, or a misspelled security config | An error |
            | A TLS, SASL or OAuth config, misspelled or not, that no port in use could be affected by | A warning |
            | A config for Kafka's internals or ZooKeeper, an obsolete one, or a vendor's, such as `confluent.*` | A warning with the reason |
            | Any other name in an environment variable, or in the image's mounted file | A warning, unless it is a `MILLRACE_*` variable that resembles no config |
            | Any other name in `--config` or `--set` | An error that suggests the closest match. Among Kafka's own configs, a name that is neither a typo nor related to security only causes a warning. |
            """;

    private ConfigPage() {}

    /** Renders the whole page from the tables of keys. */
    public static String render() {
        Set<String> topicDefaults = ConfigTable.TOPIC.keys().stream()
                .flatMap(key -> brokerDefault(key).stream())
                .collect(Collectors.toSet());
        List<ConfigKey> brokerKeys = ConfigTable.BROKER.keys().stream()
                .filter(key -> !topicDefaults.contains(key.name()))
                .toList();
        return HEADER
                + table(
                        "Broker configs",
                        "The defaults of topics, such as `log.retention.ms`, are listed with their [topic configs](#topic-configs). DescribeConfigs omits the configs marked ‡.",
                        brokerKeys,
                        key -> key.isDynamic() ? " †" : "")
                + table(
                        "Topic configs",
                        "The name in parentheses is the broker config that sets the default. DescribeConfigs returns the configs marked ‡ only if they are set.",
                        ConfigTable.TOPIC.keys(),
                        key -> brokerDefault(key)
                                .map(name -> " (`" + name + "` †)")
                                .orElse(""))
                + table(
                        "Group configs",
                        "DescribeConfigs returns the configs marked ‡ only if they are set.",
                        ConfigTable.GROUP.keys(),
                        key -> "");
    }

    private static Optional<String> brokerDefault(ConfigKey topicKey) {
        return topicKey.synonyms().stream().findFirst().map(ConfigKey.Synonym::name);
    }

    private static String table(
            String title, String introduction, Collection<ConfigKey> keys, Function<ConfigKey, String> afterName) {
        StringBuilder text = new StringBuilder("\n## " + title + "\n\n" + introduction);
        text.append("\n\n| Name | Default | Type and valid values | Description |\n| --- | --- | --- | --- |\n");
        for (ConfigKey key : keys) {
            text.append("| `").append(key.name()).append('`');
            text.append(key.hidden() ? " ‡" : "").append(afterName.apply(key)).append(" | ");
            key.defaultValue()
                    .filter(value -> !value.isEmpty())
                    .ifPresent(value -> text.append('`').append(value).append("` "));
            KafkaDefaults.of(key.name())
                    .ifPresent(value -> text.append("(Kafka: `").append(value).append("`) "));
            text.append("| ").append(cell(typeAndValidValues(key)));
            text.append(" | ").append(cell(key.documentation())).append(" |\n");
        }
        return text.toString();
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
