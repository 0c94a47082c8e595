package io.millrace.cli.cluster;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.Topics;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.metadata.PartitionRegistration;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ElectLeadersOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a preferred leader election or, after confirmation, an unclean election, which loses records. */
@Command(
        name = "elect",
        description = "Run a preferred or unclean leader election. An unclean election prompts for confirmation.")
final class PartitionElectCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Parameters(arity = "0..1", paramLabel = "topic", description = "Name of the topic. Default: all topics.")
    private Optional<String> topic = Optional.empty();

    @Option(
            names = "--partition",
            paramLabel = "partition",
            description = "Partition to elect a leader for. Repeatable. Default: all partitions.")
    private List<Integer> only = new ArrayList<>();

    @Option(
            names = "--unclean",
            description = "Elect the most recent log if no in-sync replica is alive. Records that the new leader"
                    + " does not have are lost.")
    private boolean unclean;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    PartitionElectCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        if (topic.isEmpty() && !only.isEmpty()) {
            throw CommandFailure.usage("--partition requires a topic name.");
        }
        try (Topics topics = Topics.connect(client)) {
            @Nullable Set<TopicPartition> chosen = selectedPartitions(topics);
            if (unclean) {
                String which = chosen == null ? "every partition without a leader" : chosen.toString();
                Map<TopicPartition, PartitionRegistration> offline = partitions(topics);
                offline.values().removeIf(PartitionRegistration::hasLeader);
                if (chosen != null) {
                    offline.keySet().retainAll(chosen);
                } else {
                    Set<String> views = DescribedPartitions.knownViews(
                            topics, offline.keySet().stream().map(TopicPartition::topic));
                    offline.keySet().removeIf(partition -> views.contains(partition.topic()));
                }
                List<String> plan = new ArrayList<>();
                plan.add("An unclean leader election for " + which
                        + " permanently loses the records that the new leader does not have.");
                plan.addAll(UncleanElectionPlan.of(topics.admin(), offline.keySet()));
                List<String> names =
                        offline.keySet().stream().map(TopicPartition::topic).toList();
                change.confirm(console, plan, "a topic of the plan", () -> topics.ids(names));
                chosen = Set.copyOf(
                        offline.keySet()); // The plan has not shown the losses of a partition that goes offline later.
            } else if (change.dryRun()) {
                change.stopIfDryRun(preferredElectionPlan(topics, chosen));
            }
            ElectionType type = unclean ? ElectionType.UNCLEAN : ElectionType.PREFERRED;
            ElectLeadersOptions options = new ElectLeadersOptions().timeoutMs(client.timeoutMs());
            return report(topics.admin()
                    .electLeaders(type, chosen, options)
                    .partitions()
                    .get());
        }
    }

    private List<String> preferredElectionPlan(Topics topics, @Nullable Set<TopicPartition> chosen)
            throws InterruptedException, ExecutionException {
        List<String> moves = new ArrayList<>();
        partitions(topics).forEach((key, partition) -> {
            int preferred = partition.replicas().get(0);
            if ((chosen == null || chosen.contains(key)) && partition.leader() != preferred) {
                moves.add("  " + key + ": broker " + preferred
                        + (partition.isr().contains(preferred)
                                ? " becomes the leader"
                                : " is not in sync, and cannot be elected"));
            }
        });
        moves.sort(null);
        moves.add(
                0,
                "The preferred replica is not the leader of " + DisplayFormat.count(moves.size(), "partition") + ".");
        return moves;
    }

    private Map<TopicPartition, PartitionRegistration> partitions(Topics topics)
            throws InterruptedException, ExecutionException {
        return topic.isEmpty() ? DescribedPartitions.all(topics) : DescribedPartitions.of(topics, List.of(topic.get()));
    }

    /** Returns null, as the admin client expects, to select all partitions of all topics. */
    private @Nullable Set<TopicPartition> selectedPartitions(Topics topics)
            throws InterruptedException, ExecutionException {
        if (topic.isEmpty()) {
            return null;
        }
        TopicDescription described =
                topics.describe(List.of(topic.get())).values().iterator().next();
        return Topics.select(described, only).stream()
                .map(partition -> new TopicPartition(described.name(), partition.partition()))
                .collect(Collectors.toSet());
    }

    private int report(Map<TopicPartition, Optional<Throwable>> outcomes) {
        TreeSet<String> elected = new TreeSet<>();
        TreeSet<String> failed = new TreeSet<>();
        outcomes.forEach((partition, failure) -> {
            if (failure.isEmpty()) {
                elected.add(partition.toString());
            } else if (!(failure.get() instanceof ElectionNotNeededException)) {
                failed.add(partition + ": " + failure.get().getMessage());
            }
        });
        console.printlnAndFlush("Completed leader election for " + DisplayFormat.count(elected.size(), "partition")
                + (elected.isEmpty() ? "." : ": " + String.join(", ", elected) + "."));
        failed.forEach(console::printErr);
        return failed.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }
}
