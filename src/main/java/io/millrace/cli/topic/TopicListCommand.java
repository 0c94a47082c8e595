package io.millrace.cli.topic;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.Topics;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists topics, one name per line. */
@Command(name = "list", description = "List topics.")
final class TopicListCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Option(
            names = {"-l", "--long"},
            description =
                    "Also show the partition count, replication factor, record count, and the size of one replica on disk.")
    private boolean detailed;

    @Option(names = "--internal", description = "Include internal topics.")
    private boolean internal;

    @Mixin
    private JsonOption json = new JsonOption();

    private record Name(String name) {}

    private record Summary(
            String name,
            int partitions,
            int replicationFactor,
            @Nullable Long records,
            @Nullable Long sizeBytes) {}

    TopicListCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        try (Topics topics = Topics.connect(client)) {
            ListTopicsOptions options = new ListTopicsOptions().listInternal(internal);
            Set<String> names =
                    new TreeSet<>(topics.admin().listTopics(options).names().get());
            if (detailed) {
                json.printList(console, "topics", summaries(topics, names), this::print);
                topics.requireAllLeadersResponded();
            } else {
                json.printList(
                        console,
                        "topics",
                        names.stream().map(Name::new).toList(),
                        all -> names.forEach(console::println));
            }
        }
        return ExitCode.OK;
    }

    private static List<Summary> summaries(Topics topics, Set<String> names)
            throws InterruptedException, ExecutionException {
        Collection<TopicDescription> described = topics.describeExisting(names).values();
        Map<String, Long> counts = topics.recordCounts(described);
        PartitionSizes sizes = PartitionSizes.read(topics, described);
        // A view has no size, and the offsets of its topic.
        DependentTopics dependents = DependentTopics.among(
                topics.admin(),
                described.stream()
                        .filter(topic -> sizes.of(topic) == null && counts.containsKey(topic.name()))
                        .map(TopicDescription::name)
                        .toList());
        return described.stream()
                .map(topic -> new Summary(
                        topic.name(),
                        topic.partitions().size(),
                        topic.partitions().get(0).replicas().size(),
                        dependents.isView(topic.name()) ? null : counts.get(topic.name()),
                        sizes.of(topic)))
                .toList();
    }

    private void print(List<Summary> topics) {
        Table table = new Table("topic", "partitions", "replication", "records", "size");
        topics.forEach(topic -> table.row(
                topic.name(),
                topic.partitions(),
                topic.replicationFactor(),
                Objects.toString(topic.records(), "unknown"),
                PartitionSizes.format(topic.sizeBytes())));
        table.print(console);
    }
}
