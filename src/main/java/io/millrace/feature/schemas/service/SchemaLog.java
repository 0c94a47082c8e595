package io.millrace.feature.schemas.service;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.log.record.RecordSlice;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.FetchService;
import io.millrace.partition.service.FetchedPartition;
import io.millrace.partition.waiting.PartitionSnapshot;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** Reads {@code _schemas} from its leader, on any broker. Stateless and thread-safe. */
public final class SchemaLog {
    /** The registry's topic. It has the conventional name, so that another registry's topic is picked up. */
    public static final String TOPIC = InternalTopics.SCHEMAS;

    private static final int TIMEOUT_MS = 3_000;
    private static final int READ_BYTES = 1 << 20;

    private final FetchService fetchService;
    private final HostedPartitions partitions;
    private final ClusterView cluster;
    private final PeerCalls peers;
    private final int nodeId;

    public SchemaLog(
            FetchService fetchService, HostedPartitions partitions, ClusterView cluster, PeerCalls peers, int nodeId) {
        this.fetchService = fetchService;
        this.partitions = partitions;
        this.cluster = cluster;
        this.peers = peers;
        this.nodeId = nodeId;
    }

    /** Starts serving requests from other brokers. */
    public Future<Void> serve() {
        return peers.serve(SchemaLogRpc.KIND, this::readLocally);
    }

    Optional<TopicRegistration> topic() {
        return cluster.image().topic(TOPIC);
    }

    /** Returns the broker that assigns IDs; empty if the topic does not exist or has no leader. */
    Optional<Integer> leader() {
        return topic().map(topic -> topic.partitions().get(0))
                .filter(partition -> partition.hasLeader())
                .map(partition -> partition.leader());
    }

    boolean isLeader() {
        return leader().equals(Optional.of(nodeId));
    }

    int nodeId() {
        return nodeId;
    }

    /** Reads committed batches from an offset, waiting at most {@code maxWaitMs} for the first. */
    Future<Outcome<SchemaLogRpc.Response>> read(long offset, int maxWaitMs) {
        return send(new SchemaLogRpc.Request(offset, READ_BYTES, maxWaitMs));
    }

    /** Returns the high watermark. */
    Future<Outcome<Long>> highWatermark() {
        return send(new SchemaLogRpc.Request(SchemaLogRpc.AT_END, 1, 0))
                .map(outcome -> outcome.map(SchemaLogRpc.Response::highWatermark));
    }

    /** Reads the batch that contains an offset. */
    Future<Outcome<SchemaLogRpc.Response>> readBatch(long offset) {
        return send(new SchemaLogRpc.Request(offset, 1, 0));
    }

    private Future<Outcome<SchemaLogRpc.Response>> send(SchemaLogRpc.Request question) {
        Optional<Integer> leader = leader();
        if (leader.isEmpty()) {
            return Future.succeededFuture(
                    Outcome.refused(Reason.LEADER_NOT_AVAILABLE, TOPIC + " currently has no leader. Retry shortly."));
        }
        return leader.get() == nodeId
                ? readLocally(question)
                : peers.call(leader.get(), SchemaLogRpc.KIND, question, question.maxWaitMs() + TIMEOUT_MS);
    }

    private Future<Outcome<SchemaLogRpc.Response>> readLocally(SchemaLogRpc.Request question) {
        Optional<HostedPartition> hosted = topic().flatMap(topic -> partitions.find(topic.id(), 0));
        if (hosted.isEmpty()) {
            return Future.succeededFuture(
                    Outcome.refused(Reason.NOT_LEADER, "Broker " + nodeId + " has no replica of " + TOPIC + "."));
        }
        Optional<OperationError> stale = hosted.get().staleMetadataError();
        if (question.offset() == SchemaLogRpc.AT_END && stale.isPresent()) {
            return Future.succeededFuture(new Outcome.Refused<>(stale.get()));
        }
        PartitionSnapshot snapshot = hosted.get().snapshot();
        if (question.offset() == SchemaLogRpc.AT_END && snapshot.isHighWatermarkBehind()) {
            // Otherwise a replica would count as caught up without the schemas that the previous leader acknowledged.
            return Future.succeededFuture(Outcome.refused(
                    Reason.OFFSET_NOT_AVAILABLE,
                    TOPIC + " has a new leader whose high watermark has not caught up yet."));
        }
        long from = question.offset() == SchemaLogRpc.AT_END
                ? snapshot.highWatermark().offset()
                : Math.max(question.offset(), snapshot.logStartOffset());
        PartitionRead read = new PartitionRead(topic().orElseThrow().id(), TOPIC, 0, from, question.maxBytes(), -1, -1);
        return fetchService
                .fetch(new FetchCommand(
                        FetchIsolation.HIGH_WATERMARK, 1, question.maxBytes(), question.maxWaitMs(), List.of(read)))
                .map(outcomes -> inMemory(outcomes.get(0)));
    }

    /** Copies the fetched batches into memory and closes the slice. */
    private static Outcome<SchemaLogRpc.Response> inMemory(Outcome<FetchedPartition> outcome) {
        if (!(outcome instanceof Outcome.Done<FetchedPartition> done)) {
            return outcome.map(_ -> SchemaLogRpc.Response.EMPTY);
        }
        try (RecordSlice slice = done.value().records()) {
            ByteBuffer bytes = ByteBuffer.allocate(slice.sizeBytes());
            int count = 1;
            while (bytes.hasRemaining() && count > 0) {
                count = slice.read(bytes, bytes.position());
            }
            return Outcome.done(new SchemaLogRpc.Response(done.value().highWatermark(), bytes.flip()));
        } catch (IOException failure) {
            return Outcome.refused(Reason.STORAGE_ERROR, "Failed to read " + TOPIC + ": " + failure.getMessage());
        }
    }
}
