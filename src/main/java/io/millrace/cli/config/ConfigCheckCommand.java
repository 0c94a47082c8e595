package io.millrace.cli.config;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.start.StartRequest;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DurationText;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.common.config.ConfigSource;
import io.millrace.common.config.source.Quantity;
import io.millrace.common.text.Amounts;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reports every problem of a configuration, and changes nothing. */
@Command(
        name = "check",
        description = {
            "Check a broker's configuration without starting it, and show each value's source.",
            "With --topic, --group, --broker or --all-brokers, let a running broker check the --set options as a change of those configs."
        })
final class ConfigCheckCommand implements Callable<Integer>, DurationText.ReportsWarnings {
    private final Console console;
    private final ConfigCheck check;

    @Mixin
    private ConfigTarget target = new ConfigTarget();

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Parameters(arity = "0..1", paramLabel = "file", description = "Same as --config.")
    private Optional<Path> file = Optional.empty();

    @Option(names = "--config", paramLabel = "file", description = "Broker properties file.")
    private Optional<Path> configFile = Optional.empty();

    @Option(names = "--set", paramLabel = "key=value", description = "Set a config. Repeatable.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(names = "--dev", description = "Use the development profile.")
    private boolean dev;

    @Option(names = "--all", description = "Also show the configs that have their default value.")
    private boolean all;

    /** The JSON output. */
    record Report(boolean valid, List<String> errors, List<String> warnings, List<ConfigRow> configs) {}

    ConfigCheckCommand(Console console, ConfigCheck check) {
        this.console = console;
        this.check = check;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        if (Stream.of(file, configFile, target.selected())
                        .filter(Optional::isPresent)
                        .count()
                > 1) {
            throw CommandFailure.usage(
                    "Specify either one config file, or one of --topic, --group, --broker and --all-brokers.");
        }
        Report report = target.selected().isPresent() ? checkChange() : checkStartup();
        json.print(console, report, this::print);
        return report.valid() ? ExitCode.OK : ExitCode.USAGE;
    }

    private Report checkStartup() {
        ConfigCheck.Result result = check.check(new StartRequest(file.or(() -> configFile), settings, dev));
        List<ConfigRow> rows = result.configs().stream()
                .filter(config ->
                        all || result.origins().containsKey(config.key().name()))
                .filter(config -> config.source() != ConfigSource.DEFAULT
                        || !result.origins().containsKey(config.key().name())) // Not an invalid one.
                .map(config -> ConfigRow.of(config, result.origins()))
                .sorted(Comparator.comparing(ConfigRow::name))
                .toList();
        return new Report(result.errors().isEmpty(), result.errors(), result.warnings(), rows);
    }

    private Report checkChange() throws InterruptedException, ExecutionException {
        List<String> warnings = settings.entrySet().stream()
                .flatMap(setting -> Quantity.warning(setting.getKey(), setting.getValue()).stream())
                .toList();
        try (Admin admin = client.admin()) {
            ConfigResource resource = target.resolve(admin);
            List<ConfigRow> rows = ConfigTarget.describe(admin, resource).entries().stream()
                    .filter(entry -> all || !entry.isDefault() || settings.containsKey(entry.name()))
                    .map(ConfigRow::of)
                    .sorted(Comparator.comparing(ConfigRow::name))
                    .toList();
            try {
                ConfigTarget.alter(admin, resource, settings, List.of(), true);
                return new Report(true, List.of(), warnings, rows);
            } catch (ExecutionException failed) {
                Throwable cause = failed.getCause();
                if (cause instanceof InvalidConfigurationException
                        || cause instanceof InvalidRequestException
                        || cause instanceof PolicyViolationException) {
                    return new Report(false, List.of(String.valueOf(cause.getMessage())), warnings, rows);
                }
                throw failed;
            }
        }
    }

    private void print(Report report) {
        if (!report.configs().isEmpty()) {
            ConfigRow.print(console, report.configs());
            console.flush();
        }
        report.warnings().forEach(warning -> console.printErr("Warning: " + warning));
        report.errors().forEach(error -> console.printErr("Error: " + error));
        console.println(
                report.valid()
                        ? "The configuration is valid."
                        : "The configuration has "
                                + Amounts.count(report.errors().size(), "error") + ".");
    }
}
