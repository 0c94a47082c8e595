package io.millrace.server;

import io.millrace.cli.start.StartRequest;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.common.EmbeddedMessage;
import io.millrace.common.FileErrorMessages;
import io.millrace.common.SystemClock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ConfigException;
import io.millrace.common.config.ConfigSources;
import io.millrace.common.config.ExposedPasswordCheck;
import io.millrace.common.text.UnescapedPathCheck;
import io.millrace.feature.Feature;
import io.millrace.server.container.ContainerConfig;
import io.millrace.server.port.SecureListenerSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Loads the broker config that a command line describes. Stateless. */
public final class BrokerConfigLoader {

    private BrokerConfigLoader() {}

    /**
     * Loads the config and prints warnings about its file.
     *
     * @throws CommandFailure if the config is invalid or cannot be read
     */
    public static BrokerConfig load(StartRequest request) {
        return load(request, Optional.empty());
    }

    /** Like {@link #load(StartRequest)}, with what the entry point of the container image adds. */
    public static BrokerConfig load(StartRequest request, Optional<ContainerConfig> container) {
        try {
            return config(request, container);
        } catch (ConfigException misconfigured) {
            throw usageError(misconfigured);
        } catch (IOException unreadable) {
            throw CommandFailure.failed(EmbeddedMessage.asSentence(FileErrorMessages.describe(unreadable)), unreadable);
        }
    }

    /** Like {@link #load}, and lets the features check what only a starting broker needs. */
    public static BrokerConfig loadForStart(StartRequest request, Optional<ContainerConfig> container) {
        BrokerConfig config = load(request, container);
        try {
            for (Feature feature : Features.all()) {
                feature.validate(config);
            }
        } catch (ConfigException misconfigured) {
            throw usageError(misconfigured);
        }
        return config;
    }

    private static CommandFailure usageError(ConfigException misconfigured) {
        return CommandFailure.usage(
                String.valueOf(misconfigured.getMessage()).lines().toList());
    }

    /** In order of increasing precedence: machine size, the container's Kafka configs, file, environment, profile, command line. */
    private static BrokerConfig config(StartRequest request, Optional<ContainerConfig> container)
            throws ConfigException, IOException {
        ConfigSources sources = new ConfigSources();
        if (!request.dev()) {
            Runtime jvm = Runtime.getRuntime();
            sources.machineProfile(jvm.availableProcessors(), jvm.maxMemory());
        }
        if (container.isPresent()) {
            container.get().addKafkaConfigs(sources);
        }
        Optional<Path> file = request.configFile();
        if (file.isPresent()) {
            sources.file(file.get());
            UnescapedPathCheck.warning(file.get()).ifPresent(Console.system()::printErr);
            ExposedPasswordCheck.warning(file.get()).ifPresent(Console.system()::printErr);
        }
        sources.environment(container.map(ContainerConfig::environment).orElseGet(System::getenv));
        if (request.dev()) {
            sources.devProfile();
        }
        for (Map.Entry<String, String> setting : request.settings().entrySet()) {
            sources.set(setting.getKey(), setting.getValue());
        }
        if (container.isPresent()) {
            container.get().complete(sources);
        }
        if (request.listen().isPresent()) {
            SecureListenerSetup listening =
                    SecureListenerSetup.of(request.listen().get());
            for (Map.Entry<String, String> setting :
                    listening.prepare(sources.load(), SystemClock.INSTANCE).entrySet()) {
                sources.set(setting.getKey(), setting.getValue());
            }
        }
        return sources.load();
    }
}
