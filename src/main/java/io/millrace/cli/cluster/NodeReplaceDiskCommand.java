package io.millrace.cli.cluster;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.client.Topics;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.DurationText;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.controller.replica.ReplicaRestart;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows a plan, secures the data on a broker's disk, and follows the broker until the new disk has caught up. */
@Command(
        name = "replace-disk",
        description =
                "Replace one or all disks of a broker, and wait until its replicas are rebuilt. Prompts for confirmation.")
final class NodeReplaceDiskCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Parameters(paramLabel = "broker-id", description = "Broker ID.")
    private int node;

    @Option(
            names = "--dir",
            paramLabel = "path",
            description = "Log directory on the disk. Repeatable. Default: all directories.")
    private List<Path> directories = new ArrayList<>();

    @Option(names = "--replaced", description = "The broker has already been started with the new disk.")
    private boolean replaced;

    @Option(
            names = "--accept-data-loss",
            description = "Run unclean elections for partitions whose latest records were only on the lost disk.")
    private boolean acceptDataLoss;

    @Option(
            names = "--max-wait",
            paramLabel = "seconds",
            converter = DurationText.Seconds.class,
            defaultValue = "3600",
            description = "Fail after this long without progress. Default: ${DEFAULT-VALUE}.")
    private int maxWaitSeconds;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Option(
            names = "--http",
            paramLabel = "host:port",
            description =
                    "HTTP address of any broker. Default: that of the profile, or " + NodeOptions.DEFAULT_ADDRESS + ".")
    private Optional<String> http = Optional.empty();

    NodeReplaceDiskCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        try (Topics topics = Topics.connect(client)) {
            DiskReplacement steps = new DiskReplacement(
                    topics,
                    new DrainProgress(client.http(http), node),
                    console,
                    node,
                    Duration.ofSeconds(maxWaitSeconds));
            boolean running = steps.isRunning();
            if (!replaced && running) {
                prepareRunningBroker(topics, steps);
            } else if (!replaced) {
                prepareStoppedBroker(topics, steps);
            } else if (!running) {
                console.printErr("Broker " + node + " is not running. If it refuses to start because its old disks"
                        + " held the only replica of a partition, run this command without --replaced.");
            }
            if (!change.dryRun()) {
                steps.awaitBroker(true);
            }
            if (!directories.isEmpty() && (running ? replaced : !change.dryRun())) {
                // Only a running broker lists its directories, so this may be the first chance to notice a typo.
                steps.requireDirectories(directories);
            }
            rebuild(topics, steps);
        }
        return ExitCode.OK;
    }

    private void prepareRunningBroker(Topics topics, DiskReplacement steps)
            throws InterruptedException, ExecutionException, IOException {
        Map<TopicPartition, PartitionRegistration> affected = steps.replicas();
        List<String> files = steps.neededFiles();
        if (!directories.isEmpty()) {
            Set<TopicPartition> elsewhere = new HashSet<>(steps.storedOutside(directories));
            if (!files.isEmpty()) {
                // A table's files need not share a directory with its partition, and move only if the partition does.
                elsewhere.removeAll(
                        select(affected, partition -> partition.replicas().size() == 1));
            }
            affected.keySet().removeAll(elsewhere);
        }
        // An offline partition has already lost its log, and is recovered after the restart.
        affected.values().removeIf(partition -> partition.eligibleReplicas().isEmpty() && acceptDataLoss);
        Set<TopicPartition> singles =
                select(affected, partition -> partition.replicas().size() == 1);
        var moves = steps.planMoves(singles);
        List<String> plan = heading();
        addStep(plan, "Move to other brokers first, because there is no other replica: ", singles);
        addStep(
                plan,
                "Rebuild from the other replicas, once these are in sync: ",
                select(affected, partition -> partition.replicas().size() > 1));
        files.forEach(reason -> plan.add("  Wait for table files to be copied: " + reason));
        change.confirm(console, plan);
        topics.admin().alterPartitionReassignments(moves).all().get();
        steps.awaitOtherReplicas(affected.keySet(), singles);
        steps.awaitFileCopies();
        console.printlnAndFlush("Stop broker " + node + ", replace the disk, and start the broker.");
        steps.awaitBroker(false);
    }

    /** Which replicas were in which directory is known only once the broker runs, so no replica is given up for {@code --dir}. */
    private void prepareStoppedBroker(Topics topics, DiskReplacement steps)
            throws InterruptedException, ExecutionException, IOException {
        Map<TopicPartition, PartitionRegistration> affected = steps.replicas();
        Predicate<PartitionRegistration> onlyHere = partition -> ReplicaRestart.isLastEligible(partition, node);
        Set<TopicPartition> singles = select(
                affected,
                partition -> directories.isEmpty() && partition.replicas().size() == 1);
        var moves = steps.planMoves(singles);
        List<String> plan = heading();
        addStep(
                plan,
                "Rebuild from the other replicas where the log is missing: ",
                select(affected, onlyHere.negate()));
        addStep(
                plan,
                "The latest records are only on this broker, and are lost with their disk: ",
                select(affected, onlyHere));
        addStep(plan, "Recreate on other brokers without their local records: ", singles);
        List<String> files = steps.neededFiles();
        files.forEach(reason -> plan.add("  Table files may be lost with the disk: " + reason));
        requireAcceptedLoss(plan, singles);
        if (!files.isEmpty()) {
            requireAcceptedLoss(plan, "Tables may lose data files.");
        }
        change.confirm(console, plan);
        if (!singles.isEmpty()) {
            topics.admin().alterPartitionReassignments(moves).all().get();
            steps.elect(singles);
        }
        console.printlnAndFlush("Replace the disk and start broker " + node + ".");
    }

    private void rebuild(Topics topics, DiskReplacement steps)
            throws InterruptedException, ExecutionException, IOException {
        // Without --replaced the permissions are already verified, and the HTTP server may still be starting.
        Map<TopicPartition, PartitionRegistration> replicas =
                replaced ? steps.replicas() : DescribedPartitions.hostedBy(topics, node);
        Set<TopicPartition> offline =
                select(replicas, partition -> partition.eligibleReplicas().isEmpty());
        if (!offline.isEmpty()) {
            List<String> plan =
                    new ArrayList<>(List.of("No replica of these partitions is known to have every committed record:"));
            plan.addAll(UncleanElectionPlan.of(topics.admin(), offline));
            requireAcceptedLoss(plan, offline);
            change.confirm(console, plan);
            steps.elect(offline);
        }
        int missing =
                select(replicas, partition -> !partition.isr().contains(node)).size();
        change.stopIfDryRun("Broker " + node + " has yet to rebuild " + DisplayFormat.count(missing, "replica") + ".");
        steps.awaitInSync(replicas.keySet());
        console.printlnAndFlush("All replicas of broker " + node + " are in sync.");
    }

    private void requireAcceptedLoss(List<String> plan, Set<TopicPartition> losing) {
        if (!losing.isEmpty()) {
            requireAcceptedLoss(plan, DiskReplacement.describe(losing) + " may lose records.");
        }
    }

    private void requireAcceptedLoss(List<String> plan, String loss) {
        if (!acceptDataLoss && !change.dryRun()) {
            plan.forEach(console::printErr);
            throw CommandFailure.failed(loss + " Start broker " + node
                    + " with the old disk if it is readable. Otherwise, run this command with"
                    + " --accept-data-loss, and with --replaced if the broker already runs with the new disk.");
        }
    }

    private List<String> heading() {
        return new ArrayList<>(List.of("Plan to replace "
                + (directories.isEmpty() ? "all log directories" : directories) + " of broker " + node + ":"));
    }

    private static void addStep(List<String> plan, String step, Set<TopicPartition> partitions) {
        if (!partitions.isEmpty()) {
            plan.add("  " + step + DiskReplacement.describe(partitions));
        }
    }

    private static Set<TopicPartition> select(
            Map<TopicPartition, PartitionRegistration> partitions, Predicate<PartitionRegistration> test) {
        return partitions.entrySet().stream()
                .filter(entry -> test.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
