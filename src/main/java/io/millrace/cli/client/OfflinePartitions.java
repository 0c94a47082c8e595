package io.millrace.cli.client;

import io.millrace.cli.terminal.DisplayFormat;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;

/** Finds partitions without a leader. The Kafka client retries a request for one until it times out. Stateless. */
public final class OfflinePartitions {
    private OfflinePartitions() {}

    /** Searches all topics that the user may describe. */
    public static List<TopicPartition> inCluster(Admin admin) throws InterruptedException, ExecutionException {
        Set<String> names = admin.listTopics(new ListTopicsOptions().listInternal(true))
                .names()
                .get();
        return of(Topics.describeExisting(admin, names).values());
    }

    static List<TopicPartition> of(Collection<TopicDescription> topics) {
        return topics.stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> partition.leader() == null)
                        .map(partition -> new TopicPartition(topic.name(), partition.partition())))
                .toList();
    }

    /** Lists partitions for an error message. */
    public static String names(Collection<TopicPartition> partitions) {
        return DisplayFormat.names(
                partitions.stream().map(TopicPartition::toString).sorted().toList());
    }
}
