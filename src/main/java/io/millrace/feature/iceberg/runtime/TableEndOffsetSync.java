package io.millrace.feature.iceberg.runtime;

import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.InternalTopics;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.feature.iceberg.coordinator.TableCommand;
import io.millrace.feature.iceberg.coordinator.TopicTable;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.TableWatermark;
import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.feature.iceberg.runtime.TableEndOffsetsRequest.Ends;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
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
    private static final long ROUND_MS = 1_000;
    /** Retention runs rarely, so end offsets are polled less often than topic deletions are reported. */
    private static final int ROUNDS_BETWEEN_QUESTIONS = 5;

    private static final long TIMEOUT_MS = 5_000;

    private final Vertx vertx;
    private final Context context;
    private final ClusterView cluster;
    private final HostedPartitions partitions;
    private final DeletedTopics deleted;
    private final Predicate<HostedPartition> isCramped;
    private final TableShards shards;
    private final PeerCalls peers;
    private final int nodeId;

    private int round;
    private boolean isBusy;

    /** @param isCramped whether a partition's disk is so low on space that retention does not wait for tables */
    public TableEndOffsetSync(
            Vertx vertx,
            ClusterView cluster,
            HostedPartitions partitions,
            DeletedTopics deleted,
            Predicate<HostedPartition> isCramped,
            TableShards shards,
            PeerCalls peers,
            int nodeId) {
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.cluster = cluster;
        this.partitions = partitions;
        this.deleted = deleted;
        this.isCramped = isCramped;
        this.shards = shards;
        this.peers = peers;
        this.nodeId = nodeId;
    }

    /** Starts the periodic rounds. Returns a handle that stops them. */
    public Runnable start() {
        Future.all(
                        peers.serve(TableEndOffsetsRequest.KIND, asker -> endsHere()),
                        peers.serve(TopicDeletedRequest.KIND, this::gone))
                .await();
        long timer = vertx.setPeriodic(ROUND_MS, round -> context.runOnContext(ignored -> look()));
        return () -> vertx.cancelTimer(timer);
    }

    private Future<Outcome<Ends>> endsHere() {
        return shards.tables().map(found -> {
            Map<TopicId, Map<Integer, Long>> offsets = new HashMap<>();
            found.values().forEach(tables -> tables.forEach(table -> offsets.put(table.topic(), ends(table))));
            return Outcome.done(new Ends(found.keySet(), offsets));
        });
    }

    private static Map<Integer, Long> ends(TopicTable table) {
        return table.head().ends().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, end -> end.getValue().offset()));
    }

    /** A table that does not exist has lost nothing. */
    private Future<Outcome<Boolean>> gone(TopicDeletedRequest call) {
        return shards.submit(call.name(), new TableCommand.Skip(call.topic(), call.ends()))
                .map(answer -> answer.map(noted -> noted instanceof Outcome.Done<TopicTable>
                        || ((Outcome.Refused<TopicTable>) noted).refusal().reason() == Reason.UNKNOWN_TOPIC_ID));
    }

    private void look() {
        if (isBusy) {
            return;
        }
        List<HostedPartition> waiting = round++ % ROUNDS_BETWEEN_QUESTIONS == 0 ? withTables() : List.of();
        List<TopicDeletedRequest> gone = deleted.calls();
        if (!waiting.isEmpty() || !gone.isEmpty()) {
            isBusy = true;
            Future.succeededFuture()
                    .compose(begun -> Future.join(
                            waiting.isEmpty() ? Future.succeededFuture() : ask(waiting),
                            Future.join(gone.stream().map(this::tell).toList())))
                    .onFailure(failure -> log.warn("Failed to exchange the end offsets of tables. Retrying", failure))
                    .onComplete(done -> context.runOnContext(ignored -> isBusy = false));
        }
    }

    private List<HostedPartition> withTables() {
        return partitions.all().stream()
                .filter(hosted -> hosted.log().config().table().enabled())
                .toList();
    }

    // ---- end offsets for retention

    private Future<?> ask(List<HostedPartition> waiting) {
        ClusterImage image = cluster.image();
        Set<Integer> coordinators = image.topic(InternalTopics.TABLES).stream()
                .flatMap(tables -> tables.partitions().stream())
                .filter(PartitionRegistration::hasLeader)
                .map(PartitionRegistration::leader)
                .collect(Collectors.toSet());
        int shardCount = image.topic(InternalTopics.TABLES)
                .map(tables -> tables.partitions().size())
                .orElse(0);
        return Future.all(coordinators.stream()
                        .map(node -> peers.call(node, TableEndOffsetsRequest.KIND, nodeId, TIMEOUT_MS))
                        .toList())
                .onSuccess(all -> context.runOnContext(ignored -> {
                    Set<Integer> heard = new HashSet<>();
                    Map<TopicId, Map<Integer, Long>> offsets = new HashMap<>();
                    for (Outcome<Ends> answer : all.<Outcome<Ends>>list()) {
                        if (answer instanceof Outcome.Done<Ends> done) {
                            heard.addAll(done.value().shards());
                            offsets.putAll(done.value().offsets());
                        }
                    }
                    waiting.forEach(hosted -> show(hosted, offsets.get(hosted.topicId()), heard.size() == shardCount));
                }));
    }

    /** The last known end offset stays valid until a new one arrives or the table is known to be gone. */
    private void show(HostedPartition hosted, @Nullable Map<Integer, Long> ends, boolean isAllHeard) {
        long end = ends != null
                ? ends.getOrDefault(hosted.topicPartition().partition(), 0L)
                : isAllHeard ? 0 : hosted.table().endOffset();
        hosted.table(new TableWatermark(end, isCramped.test(hosted)));
    }

    // ---- deleted topics

    private Future<?> tell(TopicDeletedRequest gone) {
        Optional<Integer> coordinator = shards.leader(gone.name());
        return coordinator.isEmpty()
                ? Future.succeededFuture()
                : peers.call(coordinator.get(), TopicDeletedRequest.KIND, gone, TIMEOUT_MS)
                        .onSuccess(answer -> {
                            if (answer instanceof Outcome.Done<Boolean> done && done.value()) {
                                deleted.forget(gone.topic());
                            }
                        });
    }
}
