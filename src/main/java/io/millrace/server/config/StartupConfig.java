package io.millrace.server.config;

import io.millrace.cli.start.RunningNode;
import io.millrace.cli.start.StartRequest;
import io.millrace.common.SystemClock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ConfigException;
import io.millrace.common.config.ConfigSources;
import io.millrace.common.config.source.Assignment;
import io.millrace.common.config.source.ExposedPasswordCheck;
import io.millrace.common.config.source.KafkaDefaults;
import io.millrace.common.text.UnescapedPathCheck;
import io.millrace.server.port.SecureListenerSetup;
import io.millrace.server.port.UnauthenticatedPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * The configuration of a starting broker. The jar, the launcher, the image and the test broker all load it here, and
 * differ only in the defaults that they supply. Confined to the startup thread.
 */
public final class StartupConfig {
    /** The prefix of system properties that replace defaults. The test broker sets them. */
    private static final String DEFAULT_PREFIX = "millrace.default.";

    private final ProcessEnvironment process;
    private final ConfigSources sources = new ConfigSources();
    private final Settings settings = new Settings(sources);
    private final Optional<ContainerConfig> container;
    private Optional<JoinListener> joinListener = Optional.empty();

    /** A further check of the configuration. */
    @FunctionalInterface
    public interface Check {
        void run(BrokerConfig config) throws ConfigException, IOException;
    }

    public StartupConfig(ProcessEnvironment process) {
        this.process = process;
        this.container = ContainerConfig.of(process);
    }

    /**
     * Reads all sources and reports their warnings. Call it once. Only {@code --listen} writes files.
     *
     * @throws ConfigException with one line per problem
     */
    public BrokerConfig load(StartRequest request, List<Check> checks) throws ConfigException, IOException {
        addSources(request);
        complete();
        if (request.listen().isPresent()) {
            SecureListenerSetup listen = SecureListenerSetup.of(request.listen().get());
            listen.loopbackWarning().ifPresent(process.warnings());
            sources.derive("listeners", listen.listener(), "--listen"); // Other configs can refer to it.
            listen.prepare(sources.load(), SystemClock.INSTANCE)
                    .forEach((name, value) -> sources.derive(name, value, "--listen"));
        }
        Optional<BrokerConfig> preview = sources.preview();
        if (preview.isPresent()) {
            for (Check check : checks) {
                settings.attempt(() -> check.run(preview.get()));
            }
        }
        sources.warnings().forEach(process.warnings());
        if (sources.isWrittenForKafka()) {
            KafkaDefaults.notice(origins().keySet()).ifPresent(process.warnings());
        }
        BrokerConfig config = sources.load();
        if (container.isPresent() || KafkaCompatibility.isEnabled(settings)) {
            new Volumes(process).check(config);
        }
        return request.testBroker() ? config.asTestBroker() : config;
    }

    /** Adds the sources in order of increasing precedence. */
    private void addSources(StartRequest request) {
        if (!request.dev()) {
            sources.machineProfile(
                    Runtime.getRuntime().availableProcessors(),
                    Runtime.getRuntime().maxMemory());
        }
        container.ifPresent(image -> image.addKafkaConfigs(sources));
        request.configFile()
                .or(() -> Optional.ofNullable(
                                process.systemProperties().getProperty(StartRequest.DEFAULT_FILE_PROPERTY))
                        .map(Path::of))
                .ifPresent(this::addFile);
        sources.environment(container.map(ContainerConfig::environment).orElseGet(process::variables));
        if (request.dev()) {
            sources.devProfile();
        }
        sources.addAll(request.settings(), "--set", Assignment.Kind.EXPLICIT);
    }

    private void addFile(Path file) {
        sources.file(file);
        try {
            UnescapedPathCheck.warning(file).ifPresent(process.warnings());
            ExposedPasswordCheck.warning(file).ifPresent(process.warnings());
        } catch (IOException unreadable) {
            sources.rejectFile(file, unreadable);
        }
    }

    /** Adds what no source has set: the entry point's defaults, and the configs that follow from others. */
    private void complete() throws IOException {
        boolean asKafka = KafkaCompatibility.isEnabled(settings);
        KafkaAddresses addresses = new KafkaAddresses(settings, process);
        addresses.translate(asKafka || container.isPresent() ? "" : "127.0.0.1");
        addDefaults(process.systemProperties());
        if (container.isPresent()) {
            settings.attempt(() -> container.get().addDefaults(settings));
        }
        if (asKafka) {
            addresses.addKafkaDefaults();
        }
        sources.matchListenerKeys();
        KafkaCompatibility kafka = new KafkaCompatibility(settings, process);
        if (asKafka) {
            joinListener = kafka.apply();
        } else {
            kafka.warnIfNeeded();
            sources.preview()
                    .filter(UnauthenticatedPorts::httpBypassesListeners)
                    .ifPresent(config -> new KafkaSecurity(settings, config).protectHttp());
        }
    }

    private void addDefaults(Properties system) {
        for (String property : system.stringPropertyNames()) {
            if (property.startsWith(DEFAULT_PREFIX)) {
                settings.setIfAbsent(
                        property.substring(DEFAULT_PREFIX.length()),
                        system.getProperty(property),
                        "system property " + property);
            }
        }
    }

    /** Returns where each key was set. */
    public Map<String, String> origins() {
        return sources.origins();
    }

    /** Returns a config of the valid values, even if {@link #load} failed. Empty if they conflict. */
    public Optional<BrokerConfig> preview() {
        return sources.preview();
    }

    /** Adds to a started broker what this configuration requires around it. */
    public RunningNode attachTo(RunningNode broker) throws IOException {
        return KafkaCompatibility.isEnabled(settings) ? KafkaStyleNode.of(broker, joinListener) : broker;
    }
}
