package io.millrace.server.container;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ConfigException;
import io.millrace.common.config.ConfigSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The configs that the image's entry point adds to those of {@code start}. If the container is configured for Kafka, the
 * broker takes those configs and Kafka's defaults. Otherwise only its data directory can differ. Immutable.
 */
public final class ContainerConfig {
    /** Set by the entry point: to {@code kafka} if it was called by the name that it has in Kafka's image. */
    static final String ENTRY_POINT = "MILLRACE_ENTRY_POINT";

    private static final String MOUNTED_FILE = "/mnt/shared/config/server.properties";
    private static final String DEFAULTS = "the defaults of the image";

    /** The Dockerfile sets these for commands that bypass the entry point. They must not override Kafka configs. */
    static final Map<String, String> IMAGE_VARIABLES =
            Map.of("MILLRACE_LISTENERS", "PLAINTEXT://0.0.0.0:9092", "MILLRACE_LOG_DIRS", Volumes.DEFAULT_DIRECTORY);

    private final Container container;
    private final KafkaVariables variables;
    private final boolean replacesKafka;

    ContainerConfig(Container container) {
        this.container = container;
        this.variables = new KafkaVariables(container);
        this.replacesKafka = container.variable(ENTRY_POINT).equals(Optional.of("kafka"))
                || variables.configureBroker()
                || Files.exists(container.path(MOUNTED_FILE));
    }

    /** Returns the configs of this process's container, or empty if the entry point did not start the process. */
    public static Optional<ContainerConfig> ofThisProcess(Consumer<String> warnings) {
        return System.getenv(ENTRY_POINT) == null
                ? Optional.empty()
                : Optional.of(new ContainerConfig(Container.ofThisProcess(warnings)));
    }

    /** Whether the container was configured or started as one of {@code apache/kafka}. */
    public boolean replacesKafka() {
        return replacesKafka;
    }

    /** Adds the mounted {@code server.properties} and the {@code KAFKA_*} variables. Call it before the other sources. */
    public void addKafkaConfigs(ConfigSources sources) throws ConfigException {
        if (!replacesKafka) {
            return;
        }
        KafkaConfigs configs = new KafkaConfigs();
        Path mounted = container.path(MOUNTED_FILE);
        if (Files.exists(mounted)) {
            configs.putAll(mounted);
        }
        variables.addTo(configs);
        configs.addTo(sources, container.warnings());
    }

    /** Returns the variables from which to read {@code MILLRACE_*} configs. */
    public Map<String, String> environment() {
        Map<String, String> environment = new HashMap<>(container.variables());
        if (replacesKafka) {
            IMAGE_VARIABLES.forEach(environment::remove);
        }
        return environment;
    }

    /**
     * Adds the configs that follow from the others. Call it after all sources.
     *
     * @throws ConfigException if the configs are invalid, or the broker cannot use its volumes
     */
    public void complete(ConfigSources sources) throws ConfigException, IOException {
        Settings settings = new Settings(sources);
        Volumes volumes = new Volumes(container);
        Optional<String> logDirs = settings.text("log.dirs");
        if (logDirs.isEmpty() || (!replacesKafka && logDirs.get().equals(Volumes.DEFAULT_DIRECTORY))) {
            settings.set("log.dirs", volumes.defaultDirectory().toString(), DEFAULTS);
        }
        if (replacesKafka) {
            translate(settings);
        }
        volumes.check(sources.load());
    }

    private void translate(Settings settings) throws ConfigException {
        settings.setIfAbsent("auto.create.topics.enable", "true", DEFAULTS);
        container
                .variable("CLUSTER_ID")
                .ifPresent(id -> settings.setIfAbsent("cluster.initial.id", id, "environment variable CLUSTER_ID"));
        completeListeners(settings);
        KraftQuorum quorum = new KraftQuorum(settings, container);
        quorum.apply();
        BrokerConfig config = settings.sources().load();
        Optional<String> pluginError = config.listenerPluginError();
        if (pluginError.isPresent()) {
            throw new ConfigException(pluginError.get());
        }
        KafkaSecurity security = new KafkaSecurity(settings, config);
        security.useJaasFile(container.systemProperties());
        security.protectHttp();
        security.protectCluster(quorum.isController());
    }

    private void completeListeners(Settings settings) {
        List<String> advertised = settings.list("advertised.listeners");
        if (advertised.isEmpty() && !settings.has("listeners")) {
            settings.set("listeners", "PLAINTEXT://:9092", DEFAULTS);
            settings.set("advertised.listeners", "PLAINTEXT://localhost:9092", DEFAULTS);
            return;
        }
        settings.setIfAbsent(
                "listeners",
                join(advertised, listener -> listener.replaceFirst("://.*:", "://0.0.0.0:")),
                "advertised.listeners");
        // Unlike Millrace, Kafka accepts empty entries, and advertises the host name for an empty host.
        settings.set("listeners", join(settings.list("listeners"), listener -> listener), DEFAULTS);
        settings.set(
                "advertised.listeners",
                join(advertised, listener -> listener.replace("://:", "://" + container.hostName() + ":")),
                DEFAULTS);
    }

    private static String join(List<String> listeners, UnaryOperator<String> change) {
        return listeners.stream().map(change).collect(Collectors.joining(","));
    }
}
