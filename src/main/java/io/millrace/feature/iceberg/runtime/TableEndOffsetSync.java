package io.millrace.feature.iceberg.runtime;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.concurrent.TimedWait;
import io.millrace.feature.iceberg.coordinator.TableCommand;
import io.millrace.feature.iceberg.coordinator.TopicTable;
import io.millrace.feature.iceberg.runtime.TableEndOffsetsRequest.Response;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.hosting.ConfiguredPartitions;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Propagates the end offsets of tables to this broker's partitions, so that retention keeps the records that are not in
 * a table yet. Also reports the end offsets of deleted topics to their tables. Confined to its context.
 */
public final class TableEndOffsetSync {
    private static final Logger log = LoggerFactory.getLogger(TableEndOffsetSync.class);
    private static final long INTERVAL_MS = 1_000;
    /** Retention runs rarely, so end offsets are polled less often than topic deletions are reported. */
    private static final int ROUNDS_BETWEEN_REQUESTS = 5;

    private static final long TIMEOUT_MS = 5_000;

    private final Vertx vertx;
    private final Context context;
    private final ClusterView cluster;
    private final ConfiguredPartitions withTables;
    private final DeletedTopics deleted;
    private final TableShards shards;
    private final PeerCalls peers;
    private final int nodeId;

    private int round;
    private boolean isBusy;

    public TableEndOffsetSync(
            Vertx vertx,
            ClusterView cluster,
            HostedPartitions partitions,
            DeletedTopics deleted,
            TableShards shards,
            PeerCalls peers,
            int nodeId) {
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.cluster = cluster;
        this.withTables = new ConfiguredPartitions(
                cluster, partitions, config -> config.table().enabled());
        this.deleted = deleted;
        this.shards = shards;
        this.peers = peers;
        this.nodeId = nodeId;
    }

    /** Starts the periodic rounds. Returns a handle that stops them. */
    public Runnable start() {
        TimedWait.await(
                "the table offset request handler to start",
                Future.all(
                        peers.serve(TableEndOffsetsRequest.KIND, asker -> localEndOffsets()),
                        peers.serve(TopicDeletedRequest.KIND, this::onTopicDeleted)));
        long timer = vertx.setPeriodic(INTERVAL_MS, round -> context.runOnContext(ignored -> poll()));
        return () -> vertx.cancelTimer(timer);
    }

    private Future<Outcome<Response>> localEndOffsets() {
        return shards.tables().map(found -> {
            Map<TopicId, Map<Integer, Long>> offsets = new HashMap<>();
            found.values()
                    .forEach(tables -> tables.stream()
                            .filter(this::isCurrent)
                            .forEach(table -> offsets.put(table.topic(), endOffsets(table))));
            return Outcome.done(new Response(found.keySet(), offsets));
        });
    }

    /** A topic that was restored under another name may still have a table with the old one. */
    private boolean isCurrent(TopicTable table) {
        return cluster.image().topic(table.topic()).stream()
                .allMatch(topic -> topic.name().equals(table.head().name()));
    }

    private static Map<Integer, Long> endOffsets(TopicTable table) {
        return table.head().endOffsets().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, end -> end.getValue().offset()));
    }

    /** A table that does not exist has lost nothing. */
    private Future<Outcome<Boolean>> onTopicDeleted(TopicDeletedRequest call) {
        return shards.submit(call.name(), new TableCommand.SkipOffsets(call.topic(), call.endOffsets()))
                .map(answer -> answer.map(noted -> noted instanceof Outcome.Done<TopicTable>
                        || noted.error().reason() == Reason.UNKNOWN_TOPIC_ID));
    }

    private void poll() {
        if (isBusy) {
            return;
        }
        List<HostedPartition> waiting = round++ % ROUNDS_BETWEEN_REQUESTS == 0 ? withTables.all() : List.of();
        List<TopicDeletedRequest> gone = deleted.pendingRequests();
        if (!waiting.isEmpty() || !gone.isEmpty()) {
            isBusy = true;
            Future.succeededFuture()
                    .compose(begun -> Future.join(
                            waiting.isEmpty() ? Future.succeededFuture() : requestEndOffsets(waiting),
                            Future.join(gone.stream().map(this::notifyDeleted).toList())))
                    .onFailure(failure -> log.warn("Failed to exchange the end offsets of tables. Retrying", failure))
                    .onComplete(done -> context.runOnContext(ignored -> isBusy = false));
        }
    }

    // ---- end offsets for retention

    private Future<?> requestEndOffsets(List<HostedPartition> waiting) {
        ClusterImage image = cluster.image();
        List<Integer> coordinators = image.topic(InternalTopics.TABLES)
                .map(TopicRegistration::leaders)
                .orElse(List.of());
        int shardCount = image.topic(InternalTopics.TABLES)
                .map(tables -> tables.partitions().size())
                .orElse(0);
        return peers.callEach(coordinators, TableEndOffsetsRequest.KIND, nodeId, TIMEOUT_MS)
                .onSuccess(responses -> context.runOnContext(ignored -> {
                    Set<Integer> heard = new HashSet<>();
                    Map<TopicId, Map<Integer, Long>> offsets = new HashMap<>();
                    for (Response response : responses.values()) {
                        heard.addAll(response.shards());
                        offsets.putAll(response.offsets());
                    }
                    waiting.forEach(hosted ->
                            applyEndOffset(hosted, offsets.get(hosted.topicId()), heard.size() == shardCount));
                }));
    }

    /** The last known end offset stays valid until a new one arrives or the table is known to be gone. */
    private void applyEndOffset(HostedPartition hosted, @Nullable Map<Integer, Long> endOffsets, boolean isAllHeard) {
        TablePartitionHold hold = TablePartitionHold.of(hosted);
        if (endOffsets != null) {
            hold.setTableEndOffset(
                    endOffsets.getOrDefault(hosted.topicPartition().partition(), 0L));
        } else if (isAllHeard) {
            hold.setTableEndOffset(0);
        }
    }

    // ---- deleted topics

    private Future<?> notifyDeleted(TopicDeletedRequest onTopicDeleted) {
        Optional<Integer> coordinator = shards.leader(onTopicDeleted.name());
        return coordinator.isEmpty()
                ? Future.succeededFuture()
                : peers.call(coordinator.get(), TopicDeletedRequest.KIND, onTopicDeleted, TIMEOUT_MS)
                        .onSuccess(answer -> {
                            if (answer instanceof Outcome.Done<Boolean> done && done.value()) {
                                deleted.remove(onTopicDeleted.topic());
                            }
                        });
    }
}
