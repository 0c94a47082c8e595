package io.millrace.server;

import io.millrace.cli.config.ConfigCheck;
import io.millrace.cli.start.StartRequest;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.common.SystemClock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ConfigDescriptions;
import io.millrace.common.config.ConfigException;
import io.millrace.common.config.source.KafkaDefaults;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.server.config.ProcessEnvironment;
import io.millrace.server.config.StartupConfig;
import io.millrace.server.port.IneffectiveTlsConfigs;
import io.millrace.server.port.PortSecurity;
import io.millrace.server.port.UnauthenticatedPorts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Loads the {@link StartupConfig} for commands, with the checks of the features. Stateless. */
public final class BrokerConfigLoader {
    private BrokerConfigLoader() {}

    /**
     * Loads the config and prints its warnings.
     *
     * @throws CommandFailure if the config is invalid or cannot be read
     */
    public static BrokerConfig load(StartRequest request) {
        return load(
                new StartupConfig(ProcessEnvironment.ofThisProcess(Console.system()::printErr)), request, List.of());
    }

    /** Like {@link #load(StartRequest)}, and checks what only a starting broker needs. */
    public static BrokerConfig loadForStart(StartupConfig startup, StartRequest request) {
        return load(startup, request, startupChecks());
    }

    /** Checks a configuration, including its keystores and JAAS configs, without starting a broker. */
    static ConfigCheck.Result check(StartRequest request) {
        Set<String> warnings = new LinkedHashSet<>();
        StartupConfig startup = new StartupConfig(ProcessEnvironment.ofThisProcess(warnings::add));
        List<StartupConfig.Check> checks = startupChecks();
        checks.add(config -> {
            checkSecurity(config);
            warnings.addAll(IneffectiveTlsConfigs.warnings(config));
        });
        List<String> errors = new ArrayList<>();
        try {
            load(startup, request, checks).trailingCommentsWarning().ifPresent(warnings::add);
        } catch (CommandFailure invalid) {
            errors.addAll(invalid.lines());
        }
        Optional<BrokerConfig> config = startup.preview();
        config.ifPresent(loaded -> errors.addAll(loaded.alerts().addressErrors()));
        config.flatMap(BrokerConfig::ignoredConfigsWarning).ifPresent(warnings::add);
        config.flatMap(BrokerConfig::remoteStoreWarning).ifPresent(warnings::add);
        KafkaDefaults.notice(startup.origins().keySet()).ifPresent(warnings::add);
        return new ConfigCheck.Result(
                config.map(ConfigDescriptions::ofBroker).orElse(List.of()),
                startup.origins(),
                List.copyOf(warnings),
                errors);
    }

    private static void checkSecurity(BrokerConfig config) throws ConfigException {
        try {
            new PortSecurity(config, SystemClock.INSTANCE).listenerSecurity(config);
        } catch (IOException unusable) {
            throw new ConfigException(EmbeddedMessage.asSentence(FileErrorMessages.describe(unusable)), unusable);
        }
    }

    private static List<StartupConfig.Check> startupChecks() {
        List<StartupConfig.Check> checks = new ArrayList<>();
        checks.add(UnauthenticatedPorts::requireProtectedCluster);
        Features.all().forEach(feature -> checks.add(feature::validate));
        return checks;
    }

    private static BrokerConfig load(StartupConfig startup, StartRequest request, List<StartupConfig.Check> checks) {
        try {
            return startup.load(request, checks);
        } catch (ConfigException invalid) {
            throw CommandFailure.usage(
                    String.valueOf(invalid.getMessage()).lines().toList());
        } catch (IOException unreadable) {
            throw CommandFailure.failed(EmbeddedMessage.asSentence(FileErrorMessages.describe(unreadable)), unreadable);
        }
    }
}
