package io.millrace.cli.topic;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.Topics;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the configs of topics, and the leader, replicas and offsets of each partition. */
@Command(name = "describe", description = "Show the configs, partitions, offsets and sizes of topics.")
final class TopicDescribeCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Parameters(arity = "1..*", paramLabel = "topic", description = "Name of the topic.")
    private List<String> names = List.of();

    @Option(names = "--all-configs", description = "Show all configs, not only topic-level overrides.")
    private boolean allConfigs;

    @Mixin
    private JsonOption json = new JsonOption();

    private record Topic(
            String name,
            String id,
            boolean tiered,
            @Nullable Long sizeBytes,
            List<Setting> configs,
            List<Partition> partitions) {}

    private record Setting(String name, @Nullable String value, boolean sensitive, String source) {}

    private record Partition(
            int partition,
            @Nullable Integer leader,
            List<Integer> replicas,
            List<Integer> isr,
            List<Integer> elr,
            @Nullable Long startOffset,
            @Nullable Long endOffset,
            @Nullable Long lastRemoteOffset,
            @Nullable Long localStartOffset,
            @Nullable Long sizeBytes) {}

    TopicDescribeCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        try (Topics topics = Topics.connect(client)) {
            var described = topics.describe(names);
            Map<TopicPartition, Long> starts = topics.knownOffsets(described.values(), OffsetSpec.earliest());
            Map<TopicPartition, Long> ends = topics.knownOffsets(described.values(), OffsetSpec.latest());
            PartitionSizes sizes = PartitionSizes.read(topics, described.values());
            List<Topic> found = new ArrayList<>();
            for (TopicDescription topic : described.values()) {
                found.add(describe(topics, topic, starts, ends, sizes));
            }
            json.printList(console, "topics", found, all -> all.forEach(this::print));
            topics.requireAllLeadersResponded();
        }
        return ExitCode.OK;
    }

    private Topic describe(
            Topics topics,
            TopicDescription topic,
            Map<TopicPartition, Long> starts,
            Map<TopicPartition, Long> ends,
            PartitionSizes sizes)
            throws InterruptedException, ExecutionException {
        Config config = topics.config(topic.name());
        boolean tiered = Topics.isTiered(config);
        Map<TopicPartition, Long> local =
                tiered ? topics.knownOffsets(List.of(topic), OffsetSpec.earliestLocal()) : starts;
        Map<TopicPartition, Long> remote =
                tiered ? topics.knownOffsets(List.of(topic), OffsetSpec.latestTiered()) : Map.of();
        List<Partition> partitions = new ArrayList<>();
        for (TopicPartitionInfo partition : topic.partitions()) {
            TopicPartition key = new TopicPartition(topic.name(), partition.partition());
            Long lastRemote = remote.get(key);
            partitions.add(new Partition(
                    partition.partition(),
                    partition.leader() == null ? null : partition.leader().id(),
                    ids(partition.replicas()),
                    ids(partition.isr()),
                    partition.elr() == null ? List.of() : ids(partition.elr()),
                    starts.get(key),
                    ends.get(key),
                    lastRemote == null || lastRemote < starts.getOrDefault(key, 0L) ? null : lastRemote,
                    local.get(key),
                    sizes.bytes().get(key)));
        }
        List<Setting> configs = config.entries().stream()
                .filter(entry -> allConfigs || entry.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .sorted(Comparator.comparing(ConfigEntry::name))
                .map(entry -> new Setting(
                        entry.name(), entry.isSensitive() ? null : entry.value(), entry.isSensitive(), sourceOf(entry)))
                .toList();
        return new Topic(topic.name(), topic.topicId().toString(), tiered, sizes.of(topic), configs, partitions);
    }

    private static String sourceOf(ConfigEntry entry) {
        return switch (entry.source()) {
            case DYNAMIC_TOPIC_CONFIG -> "topic";
            case DEFAULT_CONFIG -> "default";
            default -> "broker";
        };
    }

    private void print(Topic topic) {
        console.println("Topic " + topic.name() + ", ID " + topic.id() + ", "
                + DisplayFormat.count(topic.partitions().size(), "partition")
                + (topic.sizeBytes() == null
                        ? ""
                        : ", " + PartitionSizes.format(topic.sizeBytes()) + " on disk per replica"));
        for (Setting config : topic.configs()) {
            console.println("  " + config.name() + "=" + (config.sensitive() ? "(hidden)" : config.value())
                    + (config.source().equals("topic") ? "" : "  (" + config.source() + ")"));
        }
        Table table = new Table("partition", "leader", "replicas", "isr", "start", "end", "size");
        for (Partition partition : topic.partitions()) {
            table.row(
                    partition.partition(),
                    Objects.toString(partition.leader(), "none"),
                    join(partition.replicas()),
                    join(partition.isr()),
                    Objects.toString(partition.startOffset(), "unknown"),
                    Objects.toString(partition.endOffset(), "unknown"),
                    PartitionSizes.format(partition.sizeBytes()));
        }
        table.print(console);
        for (Partition partition : topic.partitions()) {
            if (!partition.elr().isEmpty()) {
                console.println("Eligible leader replicas (ELR) of partition " + partition.partition() + ": "
                        + join(partition.elr()));
            }
        }
        if (topic.tiered()) {
            printTieredOffsets(topic);
        }
    }

    /** Shows the remote and local offset ranges, which may overlap. */
    private void printTieredOffsets(Topic topic) {
        Table table = new Table("partition", "last remote offset", "local start offset");
        for (Partition partition : topic.partitions()) {
            table.row(
                    partition.partition(),
                    Objects.toString(partition.lastRemoteOffset(), "-"),
                    Objects.toString(partition.localStartOffset(), "unknown"));
        }
        table.print(console);
    }

    private static List<Integer> ids(List<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }

    private static String join(List<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
