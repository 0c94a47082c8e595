package io.millrace.feature.iceberg.runtime;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.coordinator.runtime.CoordinatorDirectory;
import io.millrace.coordinator.runtime.CoordinatorShard;
import io.millrace.coordinator.runtime.ShardHash;
import io.millrace.feature.iceberg.coordinator.TableCommand;
import io.millrace.feature.iceberg.coordinator.TableEvent;
import io.millrace.feature.iceberg.coordinator.TopicTable;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.service.InternalTopicService;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Routes commands to a table's coordinator shard, which is chosen by topic name. Thread-safe because it has no state of
 * its own.
 */
public final class TableShards {
    private final ClusterView cluster;
    private final CoordinatorDirectory<TableEvent> shards;
    private final InternalTopicService topics;
    private final int nodeId;

    public TableShards(
            ClusterView cluster, CoordinatorDirectory<TableEvent> shards, InternalTopicService topics, int nodeId) {
        this.cluster = cluster;
        this.shards = shards;
        this.topics = topics;
        this.nodeId = nodeId;
    }

    /** Creates the table state topic if it does not exist. */
    Future<Outcome<TopicRegistration>> ensureTopic() {
        return topics.ensure(InternalTopics.TABLES);
    }

    private Optional<PartitionRegistration> shardOf(String topic) {
        return cluster.image()
                .topic(InternalTopics.TABLES)
                .map(tables -> tables.partitions()
                        .get(ShardHash.partitionOf(topic, tables.partitions().size())));
    }

    /** Returns the broker that coordinates the topic's table, if there is one. */
    public Optional<Integer> leader(String topic) {
        return shardOf(topic).filter(PartitionRegistration::hasLeader).map(PartitionRegistration::leader);
    }

    boolean isLocalLeader(String topic) {
        return leader(topic).filter(leader -> leader == nodeId).isPresent();
    }

    /** Whether these include every shard that this broker leads. */
    boolean coversLocalShards(Set<Integer> loaded) {
        return cluster.image().topic(InternalTopics.TABLES).stream()
                .flatMap(tables -> tables.partitions().stream())
                .allMatch(shard -> shard.leader() != nodeId || loaded.contains(shard.partition()));
    }

    /** Submits a command to the table's coordinator. Returns an error if that is not this broker. */
    <R> Future<Outcome<R>> submit(String topic, TableCommand<R> command) {
        Optional<CoordinatorShard<TableEvent>> shard = shardOf(topic).flatMap(found -> shards.find(found.partition()));
        return shard.isEmpty()
                ? Future.succeededFuture(Outcome.refused(
                        Reason.NOT_COORDINATOR,
                        "Broker " + nodeId + " is not the coordinator for table " + topic + "."))
                : shard.get().submit(command);
    }

    /** Returns the tables that this broker coordinates, by shard. Shards that are still loading are omitted. */
    public Future<Map<Integer, List<TopicTable>>> tables() {
        Map<Integer, Future<Outcome<List<TopicTable>>>> asked = new TreeMap<>();
        shards.all()
                .forEach(shard ->
                        asked.put(shard.topicPartition().partition(), shard.submit(new TableCommand.ListTables())));
        return Future.all(List.copyOf(asked.values())).map(all -> {
            Map<Integer, List<TopicTable>> found = new TreeMap<>();
            asked.forEach((shard, answer) -> {
                if (answer.result() instanceof Outcome.Done<List<TopicTable>> done) {
                    found.put(shard, done.value());
                }
            });
            return found;
        });
    }
}
