package io.millrace.cli.config;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.config.ConfigResource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows the effective configs of a running broker, a topic or a group. */
@Command(
        name = "get",
        description = "Show configs with their sources. By default, those of the running broker with the lowest ID.")
final class ConfigGetCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ConfigTarget target = new ConfigTarget();

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Parameters(paramLabel = "key", description = "Configs to show. Default: all.")
    private List<String> keys = List.of();

    ConfigGetCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        try (Admin admin = client.admin()) {
            ConfigResource resource = target.resolve(admin);
            Config config = ConfigTarget.describe(admin, resource);
            target.requireKnown(keys, config);
            json.print(
                    console,
                    ConfigRow.Listing.of(resource, config, keys),
                    listing -> ConfigRow.print(console, listing.configs()));
            keys.stream()
                    .filter(key -> config.get(key) == null)
                    .forEach(key -> console.printErr(key + " is not set here."));
        }
        return ExitCode.OK;
    }
}
