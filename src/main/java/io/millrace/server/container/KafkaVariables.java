package io.millrace.server.container;

import io.millrace.common.config.ConfigException;
import io.millrace.common.config.KafkaSynonyms;
import io.millrace.common.config.key.ConfigTable;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The {@code KAFKA_*} variables that stand for broker configs, by the rules of the {@code apache/kafka} image. Immutable. */
final class KafkaVariables {
    private static final String PREFIX = "KAFKA_";
    private static final String SECRETS = "/etc/kafka/secrets";

    /** Variables for the JVM and for logging. The entry point script applies those that have an effect. */
    private static final Set<String> NOT_CONFIGS = Set.of(
            "KAFKA_VERSION",
            "KAFKA_HOME",
            "KAFKA_OPTS",
            "KAFKA_HEAP_OPTS",
            "KAFKA_JVM_PERFORMANCE_OPTS",
            "KAFKA_LOG4J_ROOT_LOGLEVEL",
            "KAFKA_TOOLS_LOG4J_LOGLEVEL");

    /** Variables that name a file in the secrets directory, with the config that receives its path. */
    private static final Map<String, String> SECRET_FILES = Map.of(
            "KAFKA_SSL_KEYSTORE_FILENAME", "ssl.keystore.location",
            "KAFKA_SSL_KEYSTORE_CREDENTIALS", "ssl.keystore.password.file",
            "KAFKA_SSL_KEY_CREDENTIALS", "ssl.key.password.file",
            "KAFKA_SSL_TRUSTSTORE_FILENAME", "ssl.truststore.location",
            "KAFKA_SSL_TRUSTSTORE_CREDENTIALS", "ssl.truststore.password.file");

    /** Kubernetes sets such variables for every service whose name starts with "kafka". */
    private static final Pattern SERVICE_LINK =
            Pattern.compile(".*_(SERVICE_HOST|SERVICE_PORT(_.+)?|PORT_\\d+_(TCP|UDP|SCTP)(_PROTO|_PORT|_ADDR)?)");

    private static final Pattern SERVICE_ADDRESS = Pattern.compile("(tcp|udp|sctp)://.*");

    private final Container container;

    /** Variable names by config name. */
    private final Map<String, String> variables = new TreeMap<>();

    KafkaVariables(Container container) {
        this.container = container;
        new TreeMap<>(container.variables()).forEach((variable, value) -> {
            if (variable.startsWith(PREFIX)
                    && !NOT_CONFIGS.contains(variable)
                    && !SECRET_FILES.containsKey(variable)
                    && !isServiceLink(variable, value)) {
                variables.put(configName(variable), variable);
            }
        });
    }

    private static boolean isServiceLink(String variable, String value) {
        return SERVICE_LINK.matcher(variable).matches()
                || (variable.endsWith("_PORT") && SERVICE_ADDRESS.matcher(value).matches());
    }

    /** One underscore stands for a dot, two for an underscore, and three for a hyphen. */
    static String configName(String variable) {
        return variable.substring(PREFIX.length())
                .toLowerCase(Locale.ROOT)
                .replace('_', '.')
                .replace("...", "-")
                .replace("..", "_");
    }

    /** Whether a variable sets a broker config. Those of clients, such as {@code KAFKA_BOOTSTRAP_SERVERS}, do not. */
    boolean configureBroker() {
        return variables.keySet().stream()
                .map(KafkaSynonyms::canonicalName)
                .anyMatch(name -> ConfigTable.BROKER.find(name).isPresent()
                        || ConfigTable.KAFKA.find(name).isPresent()
                        || name.startsWith(KafkaConfigs.BITNAMI_PREFIX));
    }

    /** Adds the configs, which replace those of the same name. */
    void addTo(KafkaConfigs configs) throws ConfigException {
        for (Map.Entry<String, String> entry : variables.entrySet()) {
            String variable = entry.getValue();
            configs.put(
                    entry.getKey(),
                    unescape(variable, container.variables().getOrDefault(variable, "")),
                    origin(variable));
        }
        SECRET_FILES.forEach((variable, name) -> container
                .variable(variable)
                .map(file -> Path.of(container.path(SECRETS).toString(), file))
                .ifPresent(path -> configs.put(name, path.toString(), origin(variable))));
    }

    private static String origin(String variable) {
        return "environment variable " + variable;
    }

    /**
     * Kafka's image writes each value into a properties file, so escapes and line continuations apply. Other line
     * breaks would end the value there. They are kept, except at the end, where a YAML block leaves one.
     */
    private static String unescape(String variable, String value) throws ConfigException {
        String line = value.replaceFirst("[\\r\\n]+\\z", "")
                .replaceAll("\\\\\\R[ \\t]*", "")
                .replaceAll("\\r\\n?|\\n", "\\\\n");
        Properties parsed = new Properties();
        try {
            parsed.load(new StringReader("value=" + line));
        } catch (IOException | IllegalArgumentException badEscape) {
            throw new ConfigException(
                    "Invalid value for " + variable + ": a \\u escape is not followed by four hexadecimal digits."
                            + " Write a backslash as two backslashes.",
                    badEscape);
        }
        return parsed.getProperty("value", "");
    }
}
