package io.millrace.fault.churn;

import io.millrace.fault.history.LogBatches;
import io.millrace.fault.history.Violation;
import io.millrace.fault.history.Violation.Kind;
import io.millrace.log.file.LogFiles;
import io.millrace.log.file.PartitionMetadataFile;
import io.millrace.log.file.SetAsideLog;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/** The result of checking running brokers against a {@link ChurnHistory}, through clients and in their log directories. */
public record ChurnCheck(ChurnContents contents, List<Violation> violations) {
    /**
     * Checks brokers whose replicas of these topics are not being moved.
     *
     * @param brokers the log directories of each broker
     */
    public static ChurnCheck of(ChurnHistory history, long time, String bootstrap, List<List<Path>> brokers)
            throws ExecutionException, InterruptedException {
        ChurnContents contents = ChurnContents.read(bootstrap);
        List<Violation> found = history.check(contents, time);
        if (!found.isEmpty() && found.stream().allMatch(ChurnCheck::isOfCompaction)) {
            // A reader that stalls for longer than delete.retention.ms can see a value and miss its tombstone.
            contents = ChurnContents.read(bootstrap);
            found = history.check(contents, time);
        }
        return new ChurnCheck(
                contents,
                found.isEmpty()
                        ? awaitFiles(
                                contents,
                                history.possibleLogStarts(contents, time),
                                assignment(contents, bootstrap, brokers.size()),
                                brokers)
                        : found);
    }

    private static boolean isOfCompaction(Violation violation) {
        return violation.kind() == Kind.RESURRECTED && violation.partition().startsWith(ChurnTopic.COMPACTED.topic());
    }

    /** Returns the IDs of the brokers that each partition is assigned to. */
    private static Map<TopicPartition, List<Integer>> assignment(
            ChurnContents contents, String bootstrap, int brokers) {
        Map<TopicPartition, List<Integer>> assignment = new HashMap<>();
        if (brokers == 1) {
            contents.partitions().keySet().forEach(partition -> assignment.put(partition, List.of(1)));
            return assignment;
        }
        Set<String> topics = contents.partitions().keySet().stream()
                .map(TopicPartition::topic)
                .collect(Collectors.toSet());
        try (Admin admin = Clients.admin(bootstrap)) {
            Await.until(
                            "the topics are described",
                            Await.PATIENCE,
                            () -> admin.describeTopics(topics).allTopicNames().get(),
                            any -> true)
                    .forEach((name, topic) -> topic.partitions()
                            .forEach(partition -> assignment.put(
                                    new TopicPartition(name, partition.partition()),
                                    partition.replicas().stream().map(Node::id).toList())));
        }
        return assignment;
    }

    /** Brokers delete directories, finish moves and catch up in the background. */
    private static List<Violation> awaitFiles(
            ChurnContents contents,
            Map<TopicPartition, Long> possibleStarts,
            Map<TopicPartition, List<Integer>> assignment,
            List<List<Path>> brokers) {
        List<Violation> latest = new ArrayList<>();
        try {
            Await.until("the log directories hold one identical replica of each partition", () -> {
                List<Violation> found = new ArrayList<>();
                for (int broker = 1; broker <= brokers.size(); broker++) {
                    found.addAll(checkDirectories(assignment, broker, brokers.get(broker - 1)));
                }
                if (found.isEmpty() && brokers.size() > 1) {
                    found.addAll(compareReplicas(contents, possibleStarts, assignment, brokers));
                }
                latest.clear();
                latest.addAll(found);
                return latest.isEmpty();
            });
        } catch (AssertionError timedOut) {
            if (latest.isEmpty()) {
                throw timedOut;
            }
        }
        return latest;
    }

    private static List<Violation> checkDirectories(
            Map<TopicPartition, List<Integer>> assignment, int broker, List<Path> logDirs) throws IOException {
        List<Violation> found = new ArrayList<>();
        Set<String> expected = assignment.entrySet().stream()
                .filter(assigned -> assigned.getValue().contains(broker))
                .map(assigned -> assigned.getKey().toString())
                .collect(Collectors.toCollection(HashSet::new));
        for (Path logDir : logDirs) {
            try (Stream<Path> children = Files.list(logDir)) {
                for (Path child : children.toList()) {
                    String name = String.valueOf(child.getFileName());
                    if (name.startsWith(ChurnTopic.PREFIX) && !expected.remove(name) && !isKeptOnPurpose(child)) {
                        found.add(new Violation(Kind.RESURRECTED, name, "a leftover directory is in " + logDir));
                    }
                }
            }
        }
        expected.forEach(name -> found.add(new Violation(Kind.LOST, name, "there is no replica in " + logDirs)));
        return found;
    }

    /** The log of a deleted topic stays restorable. Crash recovery may set segments aside, but never a whole log. */
    private static boolean isKeptOnPurpose(Path directory) throws IOException {
        String name = directory.getFileName().toString();
        return name.endsWith(LogFiles.KEPT_DIRECTORY)
                ? name.startsWith(ChurnTopic.RECREATED.topic())
                : SetAsideLog.read(directory).isPresent()
                        && Files.notExists(directory.resolve(PartitionMetadataFile.FILE_NAME));
    }

    /** Leaves out the topics that each replica cleans at its own pace. */
    private static List<Violation> compareReplicas(
            ChurnContents contents,
            Map<TopicPartition, Long> possibleStarts,
            Map<TopicPartition, List<Integer>> assignment,
            List<List<Path>> allBrokers)
            throws IOException {
        List<Violation> found = new ArrayList<>();
        for (TopicPartition partition : contents.partitions().keySet()) {
            if (!List.of(ChurnTopic.SPREAD.topic(), ChurnTopic.RECREATED.topic())
                    .contains(partition.topic())) {
                continue;
            }
            List<List<Path>> brokers = Objects.requireNonNull(assignment.get(partition)).stream()
                    .map(broker -> allBrokers.get(broker - 1))
                    .toList();
            long leaderStart = contents.of(partition).logStartOffset();
            long possibleStart = Objects.requireNonNull(possibleStarts.get(partition));
            NavigableMap<Long, ByteBuffer> first = batches(partition, brokers.get(0));
            for (List<Path> other : brokers.subList(1, brokers.size())) {
                firstDifference(first, batches(partition, other), leaderStart, possibleStart)
                        .ifPresent(offset -> found.add(new Violation(
                                Kind.DIVERGED,
                                partition.toString(),
                                "the replicas in %s and %s differ at offset %s"
                                        .formatted(brokers.get(0), other, offset))));
            }
        }
        return found;
    }

    /**
     * Returns the first offset from the leader's log start offset on at which two replicas differ. As in Kafka, a former leader
     * keeps a deletion that its followers never received, so a replica may begin as late as {@code possibleStart}.
     */
    static Optional<Long> firstDifference(
            NavigableMap<Long, ByteBuffer> one,
            NavigableMap<Long, ByteBuffer> other,
            long leaderStart,
            long possibleStart) {
        long laterStart = one.isEmpty() || other.isEmpty() ? possibleStart : Math.max(one.firstKey(), other.firstKey());
        long start = Math.max(leaderStart, Math.min(laterStart, possibleStart));
        return Stream.concat(one.tailMap(start).keySet().stream(), other.tailMap(start).keySet().stream())
                .filter(offset -> !Objects.equals(one.get(offset), other.get(offset)))
                .min(Long::compare);
    }

    private static NavigableMap<Long, ByteBuffer> batches(TopicPartition partition, List<Path> logDirs)
            throws IOException {
        Path replica = logDirs.stream()
                .map(logDir -> logDir.resolve(partition.toString()))
                .filter(Files::isDirectory)
                .findFirst()
                .orElseThrow();
        return LogBatches.of(replica);
    }
}
