package io.millrace.cli.topic;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.Topics;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.key.ConfigTable;
import io.millrace.common.config.source.Quantity;
import io.millrace.common.config.topic.RetentionChange;
import io.millrace.common.text.Redaction;
import io.millrace.metadata.topic.TopicChangeWarnings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds partitions to a topic or changes its configs. Asks for confirmation if records would be deleted, or keys of a compacted topic would move. */
@Command(name = "alter", description = "Add partitions to a topic or change its configs.")
public final class TopicAlterCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Mixin
    private BrokerDependents brokerPlans = new BrokerDependents();

    @Parameters(paramLabel = "topic", description = "Name of the topic.")
    private String name = "";

    @Option(
            names = {"-p", "--partitions"},
            paramLabel = "n",
            description = "New partition count. It can only be increased.")
    private Optional<Integer> partitions = Optional.empty();

    @Option(
            names = {"-c", "--config"},
            paramLabel = "key=value",
            description = "Topic config to set, such as retention.ms=3d. Repeatable.")
    private Map<String, String> configs = new LinkedHashMap<>();

    @Option(
            names = "--delete-config",
            paramLabel = "key",
            description = "Topic config to reset to its default. Repeatable.")
    private List<String> deletedConfigs = List.of();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    TopicAlterCommand(Console console) {
        this.console = console;
    }

    /** Returns the command that changes only configs, for {@code config set}. */
    public static TopicAlterCommand ofConfigs(
            Console console,
            ClientOptions client,
            String name,
            Map<String, String> configs,
            List<String> deleted,
            ChangeOptions change) {
        TopicAlterCommand command = new TopicAlterCommand(console);
        command.client = client;
        command.name = name;
        command.configs = configs;
        command.deletedConfigs = deleted;
        command.change = change;
        return command;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        if (partitions.isEmpty() && configs.isEmpty() && deletedConfigs.isEmpty()) {
            throw CommandFailure.usage("Nothing to change. Specify --partitions, --config or --delete-config.");
        }
        configs = Quantity.normalize(configs);
        try (Topics topics = Topics.connect(client)) {
            TopicDescription topic =
                    Objects.requireNonNull(topics.describe(List.of(name)).get(name));
            if (change.dryRun()) {
                alterConfigs(topics, true);
                addPartitions(topics, true);
            }
            change.addToPlan(describe(configs, deletedConfigs));
            partitions.ifPresent(count -> change.addToPlan(
                    List.of("Increase the partitions from " + topic.partitions().size() + " to " + count + ".")));
            List<String> plan = new ArrayList<>(configPlan(topics, topic));
            plan.addAll(partitionPlan(topics, topic));
            if (plan.isEmpty()) {
                change.stopIfDryRun(plan);
            } else {
                change.confirm(console, plan, "topic " + name, () -> topics.ids(List.of(name)));
            }
            if (!configs.isEmpty() || !deletedConfigs.isEmpty()) {
                Config before = topics.config(name);
                alterConfigs(topics, false);
                console.printlnAndFlush(
                        "Updated " + DisplayFormat.count(configs.size() + deletedConfigs.size(), "config")
                                + " of topic " + name + ".");
                new TopicWarningPrinter(console, topics).afterChange(name, before, configs, deletedConfigs);
            }
            if (partitions.isPresent()) {
                addPartitions(topics, false);
                console.printlnAndFlush(
                        "Topic " + name + " now has " + DisplayFormat.count(partitions.get(), "partition") + ".");
            }
        }
        return ExitCode.OK;
    }

    private List<String> configPlan(Topics topics, TopicDescription topic)
            throws InterruptedException, ExecutionException {
        List<String> losses =
                configs.isEmpty() && deletedConfigs.isEmpty() ? List.of() : dataLossWarnings(topics.config(name));
        List<String> plan = new ArrayList<>();
        if (!losses.isEmpty()) {
            plan.add("This change to topic " + name + " can permanently delete records:");
            losses.forEach(loss -> plan.add("  " + loss));
            Map<String, @Nullable String> changes = new HashMap<>(configs);
            deletedConfigs.forEach(key -> changes.put(key, null));
            plan.addAll(brokerPlans.losses(client, topics.admin(), topic, changes));
        }
        return plan;
    }

    /** An empty topic has no keys that could move. Adding partitions does not need the permission to describe configs. */
    private List<String> partitionPlan(Topics topics, TopicDescription topic)
            throws InterruptedException, ExecutionException {
        if (partitions.orElse(0) <= topic.partitions().size()) {
            return List.of();
        }
        try {
            Optional<String> policy = Optional.ofNullable(configs.get("cleanup.policy"));
            boolean compacted = (policy.isPresent()
                            ? policy
                            : DependentTopics.value(topics.config(name), "cleanup.policy"))
                    .orElse("")
                    .contains("compact");
            return compacted && topics.recordCounts(List.of(topic)).getOrDefault(name, 1L) > 0
                    ? List.of(TopicChangeWarnings.ofCompactedPartitions(name))
                    : List.of();
        } catch (ExecutionException failed) {
            if (!(failed.getCause() instanceof AuthorizationException)) {
                throw failed;
            }
            console.printErr("Warning: if " + name
                    + " is compacted, tombstones will miss the keys that move to another partition.");
            return List.of();
        }
    }

    /** Returns the lines of a plan for config changes. It omits the values of secrets. */
    public static List<String> describe(Map<String, String> configs, List<String> deleted) {
        List<String> lines = new ArrayList<>();
        configs.forEach((key, value) ->
                lines.add("Set " + key + "=" + (isSecret(key) ? Redaction.HIDDEN : Redaction.ofAddress(value)) + "."));
        deleted.forEach(key -> lines.add("Remove the override of " + key + "."));
        return lines;
    }

    private static boolean isSecret(String key) {
        return Redaction.isSecretName(key)
                || ConfigTable.BROKER.find(key).filter(ConfigKey::sensitive).isPresent();
    }

    private void addPartitions(Topics topics, boolean validateOnly) throws InterruptedException, ExecutionException {
        if (partitions.isPresent()) {
            topics.admin()
                    .createPartitions(
                            Map.of(name, NewPartitions.increaseTo(partitions.get())),
                            new CreatePartitionsOptions().validateOnly(validateOnly))
                    .all()
                    .get();
        }
    }

    private void alterConfigs(Topics topics, boolean validateOnly) throws InterruptedException, ExecutionException {
        List<AlterConfigOp> operations = new ArrayList<>();
        configs.forEach((key, value) -> operations.add(new AlterConfigOp(new ConfigEntry(key, value), OpType.SET)));
        deletedConfigs.forEach(key -> operations.add(new AlterConfigOp(new ConfigEntry(key, ""), OpType.DELETE)));
        if (!operations.isEmpty()) {
            topics.admin()
                    .incrementalAlterConfigs(
                            Map.of(Topics.resource(name), operations),
                            new AlterConfigsOptions().validateOnly(validateOnly))
                    .all()
                    .get();
        }
    }

    private List<String> dataLossWarnings(Config current) {
        Map<String, String> now = new HashMap<>();
        current.entries().forEach(entry -> now.put(entry.name(), String.valueOf(entry.value())));
        Map<String, String> next = new HashMap<>(configs);
        for (String key : deletedConfigs) {
            ConfigEntry entry = current.get(key);
            if (entry != null) {
                fallbackValue(entry).ifPresent(value -> next.put(key, value));
            }
        }
        List<String> losses = new ArrayList<>(RetentionChange.dataLossWarnings(now, next));
        if (now.getOrDefault("cleanup.policy", "").contains("delete") && removesSegmentSize(current)) {
            losses.add(RetentionChange.SEGMENT_SIZE_REMOVED);
        }
        return losses;
    }

    private boolean removesSegmentSize(Config current) {
        ConfigEntry size = current.get("segment.bytes");
        return size != null
                && deletedConfigs.contains(size.name())
                && size.synonyms().stream()
                        .map(ConfigEntry.ConfigSynonym::source)
                        .filter(source -> source != ConfigSource.DEFAULT_CONFIG)
                        .toList()
                        .equals(List.of(ConfigSource.DYNAMIC_TOPIC_CONFIG));
    }

    /** Returns the value that applies once the topic's override is removed. */
    private static Optional<String> fallbackValue(ConfigEntry entry) {
        return ConfigTable.TOPIC
                .find(entry.name())
                .flatMap(key -> entry.synonyms().stream()
                        .filter(synonym -> synonym.source() != ConfigSource.DYNAMIC_TOPIC_CONFIG)
                        .map(synonym -> key.inOwnUnit(synonym.name(), synonym.value()))
                        .findFirst()
                        .or(key::defaultValue));
    }
}
