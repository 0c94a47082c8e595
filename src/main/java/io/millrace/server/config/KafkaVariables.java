package io.millrace.server.config;

import io.millrace.common.config.ConfigException;
import io.millrace.common.config.ConfigSources;
import io.millrace.common.config.key.ConfigTable;
import io.millrace.common.config.source.Assignment;
import io.millrace.common.config.source.KafkaSynonyms;
import io.millrace.common.config.source.UnusedConfigs;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The {@code KAFKA_*} variables that stand for broker configs, by the rules of the {@code apache/kafka} image. Immutable. */
final class KafkaVariables {
    private static final String PREFIX = "KAFKA_";
    private static final String SECRETS = "/etc/kafka/secrets";

    /** Variables for the JVM and for logging. The entry point script applies those that have an effect. */
    private static final Set<String> NOT_CONFIGS = Set.of(
            "KAFKA_VERSION",
            "KAFKA_HOME",
            "KAFKA_CLUSTER_ID",
            "KAFKA_KRAFT_CLUSTER_ID",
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

    private final ProcessEnvironment process;

    /** Variable names by config name. */
    private final Map<String, String> variables = new TreeMap<>();

    KafkaVariables(ProcessEnvironment process) {
        this.process = process;
        new TreeMap<>(process.variables()).forEach((variable, value) -> {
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
                        || name.equals("advertised.host.name")
                        || name.startsWith(UnusedConfigs.BITNAMI_PREFIX));
    }

    /** Adds the configs, which replace those of the same name. */
    void addTo(ConfigSources sources) {
        Stream.of("KAFKA_KRAFT_CLUSTER_ID", "KAFKA_CLUSTER_ID", "CLUSTER_ID")
                .forEach(variable -> process.variable(variable)
                        .ifPresent(id -> sources.addAll(List.of(assignment("cluster.initial.id", id, variable)))));
        Map<String, String> byName = new TreeMap<>(variables);
        if (isWrittenForBitnami(sources)) {
            process.warnings()
                    .accept(
                            "Reading KAFKA_CFG_* variables as in Bitnami's image. Its variables for users and certificates are not supported.");
            sources.derive("ssl.client.auth", "required", "the defaults of Bitnami's image");
            variables.forEach((name, variable) -> {
                String plain = name.equals("tls.client.auth") ? "ssl.client.auth" : name.replaceFirst("^cfg\\.", "");
                if (byName.putIfAbsent(plain, variable) == null) {
                    byName.remove(name);
                }
            });
        }
        List<Assignment> configs = new ArrayList<>();
        byName.forEach((name, variable) -> {
            try {
                configs.add(
                        assignment(name, unescape(variable, process.variables().getOrDefault(variable, "")), variable));
            } catch (ConfigException invalid) {
                sources.reject(String.valueOf(invalid.getMessage()));
            }
        });
        SECRET_FILES.forEach((variable, name) -> process.variable(variable)
                .map(file -> Path.of(process.path(SECRETS).toString(), file))
                .ifPresent(path -> configs.add(assignment(name, path.toString(), variable))));
        sources.addAll(configs);
    }

    /** Whether only Bitnami's variables define the node. Otherwise they are leftovers, which Kafka's image ignores too. */
    private boolean isWrittenForBitnami(ConfigSources sources) {
        List<String> defining = List.of("listeners", "advertised.listeners", "process.roles");
        return Stream.concat(defining.stream(), Stream.of("zookeeper.connect"))
                        .anyMatch(name -> variables.containsKey(UnusedConfigs.BITNAMI_PREFIX + name))
                && defining.stream()
                        .noneMatch(name ->
                                variables.containsKey(name) || sources.origins().containsKey(name));
    }

    private static Assignment assignment(String name, String value, String variable) {
        return new Assignment(name, value, "environment variable " + variable, Assignment.Kind.SHARED);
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
