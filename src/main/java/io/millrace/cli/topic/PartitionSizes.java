package io.millrace.cli.topic;

import io.millrace.cli.client.Topics;
import io.millrace.cli.terminal.DisplayFormat;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/**
 * The sizes of partitions on their leaders' disks. A size is unknown if the leader does not respond, or the user may not
 * describe the cluster. Immutable.
 */
record PartitionSizes(Map<TopicPartition, Long> bytes) {
    private static final int TIMEOUT_MS = 5_000;

    /** Asks only the leaders that have answered the requests for offsets, so that an outage causes no second wait. */
    static PartitionSizes read(Topics topics, Iterable<TopicDescription> described)
            throws InterruptedException, ExecutionException {
        Map<TopicPartition, Integer> leaders = new HashMap<>();
        described.forEach(topic -> topic.partitions().stream()
                .filter(partition -> partition.leader() != null)
                .forEach(partition -> leaders.put(
                        new TopicPartition(topic.name(), partition.partition()),
                        partition.leader().id())));
        leaders.keySet().removeIf(topics::isUnresponsive);
        Map<TopicPartition, Long> bytes = new HashMap<>();
        for (var broker : topics.admin()
                .describeLogDirs(Set.copyOf(leaders.values()), new DescribeLogDirsOptions().timeoutMs(TIMEOUT_MS))
                .descriptions()
                .entrySet()) {
            try {
                broker.getValue().get().values().stream()
                        .flatMap(directory -> directory.replicaInfos().entrySet().stream())
                        .filter(replica -> !replica.getValue().isFuture()
                                && broker.getKey().equals(leaders.get(replica.getKey())))
                        .forEach(replica ->
                                bytes.put(replica.getKey(), replica.getValue().size()));
            } catch (ExecutionException failed) {
                if (!(failed.getCause() instanceof AuthorizationException
                        || failed.getCause() instanceof RetriableException)) {
                    throw failed;
                }
            }
        }
        return new PartitionSizes(Map.copyOf(bytes));
    }

    /** Returns null unless the size of every partition is known. */
    @Nullable
    Long of(TopicDescription topic) {
        long total = 0;
        for (var partition : topic.partitions()) {
            Long size = bytes.get(new TopicPartition(topic.name(), partition.partition()));
            if (size == null) {
                return null;
            }
            total += size;
        }
        return total;
    }

    static String format(@Nullable Long bytes) {
        return bytes == null ? "-" : DisplayFormat.bytes(bytes.doubleValue());
    }
}
