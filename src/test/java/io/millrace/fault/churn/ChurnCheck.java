package io.millrace.fault.churn;

import io.millrace.fault.history.LogBatches;
import io.millrace.fault.history.Violation;
import io.millrace.fault.history.Violation.Kind;
import io.millrace.testkit.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** The result of checking running brokers against a {@link ChurnHistory}, through clients and in their log directories. */
public record ChurnCheck(ChurnContents contents, List<Violation> violations) {
    /**
     * Checks brokers that each have a replica of every partition.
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
        return new ChurnCheck(contents, found.isEmpty() ? awaitFiles(contents, brokers) : found);
    }

    private static boolean isOfCompaction(Violation violation) {
        return violation.kind() == Kind.RESURRECTED && violation.partition().startsWith(ChurnTopic.COMPACTED.topic());
    }

    /** Brokers delete directories, finish moves and catch up in the background. */
    private static List<Violation> awaitFiles(ChurnContents contents, List<List<Path>> brokers) {
        List<Violation> latest = new ArrayList<>();
        try {
            Await.until("the log directories hold one identical replica of each partition", () -> {
                List<Violation> found = new ArrayList<>();
                for (List<Path> logDirs : brokers) {
                    found.addAll(checkDirectories(contents, logDirs));
                }
                if (found.isEmpty() && brokers.size() > 1) {
                    found.addAll(compareReplicas(contents, brokers));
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

    private static List<Violation> checkDirectories(ChurnContents contents, List<Path> logDirs) throws IOException {
        List<Violation> found = new ArrayList<>();
        Set<String> expected = contents.partitions().keySet().stream()
                .map(TopicPartition::toString)
                .collect(Collectors.toCollection(HashSet::new));
        for (Path logDir : logDirs) {
            try (Stream<Path> children = Files.list(logDir)) {
                for (Path child : children.toList()) {
                    String name = String.valueOf(child.getFileName());
                    if (name.startsWith(ChurnTopic.PREFIX) && !expected.remove(name)) {
                        found.add(new Violation(Kind.RESURRECTED, name, "a leftover directory is in " + logDir));
                    }
                }
            }
        }
        expected.forEach(name -> found.add(new Violation(Kind.LOST, name, "there is no replica in " + logDirs)));
        return found;
    }

    /** Leaves out the topics that each replica cleans at its own pace. */
    private static List<Violation> compareReplicas(ChurnContents contents, List<List<Path>> brokers)
            throws IOException {
        List<Violation> found = new ArrayList<>();
        for (TopicPartition partition : contents.partitions().keySet()) {
            if (!List.of(ChurnTopic.SPREAD.topic(), ChurnTopic.RECREATED.topic())
                    .contains(partition.topic())) {
                continue;
            }
            long start = contents.of(partition).logStartOffset();
            Map<Long, ByteBuffer> first = batches(partition, start, brokers.get(0));
            for (List<Path> other : brokers.subList(1, brokers.size())) {
                if (!batches(partition, start, other).equals(first)) {
                    found.add(new Violation(
                            Kind.DIVERGED,
                            partition.toString(),
                            "the replicas in %s and %s differ".formatted(brokers.get(0), other)));
                }
            }
        }
        return found;
    }

    private static Map<Long, ByteBuffer> batches(TopicPartition partition, long start, List<Path> logDirs)
            throws IOException {
        Path replica = logDirs.stream()
                .map(logDir -> logDir.resolve(partition.toString()))
                .filter(Files::isDirectory)
                .findFirst()
                .orElseThrow();
        return LogBatches.of(replica).tailMap(start);
    }
}
