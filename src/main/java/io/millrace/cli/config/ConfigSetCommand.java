package io.millrace.cli.config;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.topic.TopicAlterCommand;
import io.millrace.common.config.source.Quantity;
import io.millrace.common.config.topic.RetentionChange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Changes dynamic configs, and shows the values that then apply. Asks for confirmation if records would be deleted. */
@Command(name = "set", description = "Change the configs of a topic, a group, a broker or all brokers at runtime.")
final class ConfigSetCommand implements Callable<Integer> {
    /** The topic configs that decide what is retained. The broker's defaults for them have the prefix {@code log.}. */
    private static final List<String> RETENTION =
            List.of("retention.ms", "retention.bytes", "cleanup.policy", "segment.bytes");

    private static final int POLLS = 20;
    private static final long POLL_INTERVAL_MS = 50;

    private final Console console;

    @Mixin
    private ConfigTarget target = new ConfigTarget();

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Parameters(paramLabel = "key=value", description = "Configs to set, such as retention.ms=1w.")
    private Map<String, String> values = new LinkedHashMap<>();

    @Option(
            names = "--delete",
            paramLabel = "key",
            description = "Dynamic config to remove, so that the next source applies. Repeatable.")
    private List<String> deleted = List.of();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    ConfigSetCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        ConfigResource resource = target.required();
        List<String> keys =
                Stream.concat(values.keySet().stream(), deleted.stream()).toList();
        if (keys.isEmpty()) {
            throw CommandFailure.usage("Nothing to change. Specify key=value or --delete key.");
        }
        try (Admin admin = client.admin()) {
            Config before = ConfigTarget.describe(admin, target.resolve(admin));
            target.requireKnown(deleted, before);
            alter(admin, resource);
            Config after = ConfigTarget.describe(admin, resource);
            // The broker that responds may not have applied the change yet.
            for (int poll = 0; poll < POLLS && after.equals(before); poll++) {
                Thread.sleep(POLL_INTERVAL_MS);
                after = ConfigTarget.describe(admin, resource);
            }
            json.print(
                    console,
                    ConfigRow.Listing.of(resource, after, keys),
                    listing -> ConfigRow.print(console, listing.configs()));
        }
        return ExitCode.OK;
    }

    private void alter(Admin admin, ConfigResource resource)
            throws InterruptedException, ExecutionException, IOException {
        if (resource.type() == ConfigResource.Type.TOPIC) {
            TopicAlterCommand.ofConfigs(json.messages(console), client, resource.name(), values, deleted, change)
                    .call();
            return;
        }
        if (change.dryRun()) {
            ConfigTarget.alter(admin, resource, values, deleted, true);
        }
        change.addToPlan(TopicAlterCommand.describe(Quantity.normalize(values), deleted));
        if (resource.type() == ConfigResource.Type.BROKER) {
            confirmRetention(ConfigTarget.describe(admin, target.runningBroker(admin)));
        }
        change.stopIfDryRun(List.of());
        ConfigTarget.alter(admin, resource, values, deleted, false);
    }

    private void confirmRetention(Config broker) throws IOException {
        List<String> plan = new ArrayList<>();
        for (String topicKey : RETENTION) {
            String key = "log." + topicKey;
            String value = values.get(key);
            if (value != null) {
                String now = Optional.ofNullable(broker.get(key))
                        .map(ConfigEntry::value)
                        .orElse("-1");
                RetentionChange.dataLossWarnings(
                                Map.of(topicKey, now), Map.of(topicKey, Quantity.normalize(key, value)))
                        .forEach(loss -> plan.add("  " + loss));
            } else if (deleted.contains(key)) {
                plan.add("  " + key + " is removed, and the next source may retain less.");
            }
        }
        if (!plan.isEmpty()) {
            plan.add(0, "This change can permanently delete records of every topic that uses the default:");
            change.confirm(console, plan);
        }
    }
}
