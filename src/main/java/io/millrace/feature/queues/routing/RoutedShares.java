package io.millrace.feature.queues.routing;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerSplit;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.coordinator.AcquiredRun;
import io.millrace.feature.queues.partition.LargeRecordPermit;
import io.millrace.feature.queues.partition.SessionlessShareService;
import io.millrace.feature.queues.request.SessionlessShareRequest;
import io.millrace.feature.queues.request.ShareFetchParams;
import io.millrace.feature.queues.request.ShareFetchResult;
import io.millrace.feature.queues.request.ShareReply;
import io.millrace.http.cluster.InMemoryFetchResult;
import io.millrace.http.cluster.Leaders;
import io.millrace.http.records.FetchedRecordExtractor;
import io.millrace.http.records.OutgoingRecord;
import io.millrace.log.record.RecordSlice;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.LongConsumer;
import java.util.function.ObjIntConsumer;

/**
 * Routes the requests of HTTP share consumers to the partition leaders. Thread-safe because it has no state of its own.
 */
public final class RoutedShares {
    private static final int RESPONSE_GRACE_MS = 7_000;
    private static final int BATCH_SIZE = 500;

    private final SessionlessShareService local;
    private final ClusterView cluster;
    private final PeerCalls peers;
    private final int nodeId;
    private final LargeRecordPermit largeRecords;

    public RoutedShares(
            SessionlessShareService local,
            ClusterView cluster,
            PeerCalls peers,
            int nodeId,
            LargeRecordPermit largeRecords) {
        this.largeRecords = largeRecords;
        this.local = local;
        this.cluster = cluster;
        this.peers = peers;
        this.nodeId = nodeId;
    }

    /**
     * The result of a share fetch. Immutable.
     *
     * @param lockMs the duration of the acquisition lock
     * @param acknowledged the acknowledgement results; no error means that they were stored. It also has the errors of
     *     partitions that could not be fetched
     */
    public record Visited(
            int lockMs, Map<PartitionId, Optional<OperationError>> acknowledged, List<AcquiredPartition> partitions) {}

    /**
     * The records of one partition. Immutable by convention: the buffer is never modified.
     *
     * @param batches may contain records that were not acquired
     */
    public record AcquiredPartition(PartitionId partitionId, ByteBuffer batches, List<AcquiredRun> acquired) {
        /**
         * Passes each acquired record and its delivery count to {@code action}, up to one whose decompressed size is declined.
         *
         * @param tooManyHeaders is given the offset of each acquired record that cannot be decoded with this broker's heap
         * @return the acquired offsets from there on, and those without a record, which compaction and transaction markers leave
         */
        public Set<Long> forEachRecord(
                String topic, IntPredicate admits, ObjIntConsumer<OutgoingRecord> action, LongConsumer tooManyHeaders) {
            Map<Long, Integer> expected = new HashMap<>();
            for (AcquiredRun run : acquired) {
                for (long offset = run.first(); offset <= run.last(); offset++) {
                    expected.put(offset, run.deliveries());
                }
            }
            InMemoryFetchResult read = new InMemoryFetchResult(-1, -1, -1, List.of(), batches);
            new FetchedRecordExtractor(
                            topic, partitionId.partition(), acquired.get(0).first(), read)
                    .admitting(admits)
                    .onTooManyHeaders(offset -> {
                        if (expected.remove(offset) != null) {
                            tooManyHeaders.accept(offset);
                        }
                    })
                    .forEach(record -> {
                        Integer deliveries = expected.remove(record.offset());
                        if (deliveries != null) {
                            action.accept(record, deliveries);
                        }
                        return !expected.isEmpty();
                    });
            return expected.keySet();
        }
    }

    /** Returns fetch options with a strict record limit. */
    public static ShareFetchParams fetchParams(int maxWaitMs, int maxBytes, int maxRecords) {
        return new ShareFetchParams(maxWaitMs, 1, maxBytes, maxRecords, BATCH_SIZE, true);
    }

    /** Starts serving requests from other brokers. */
    public Future<Void> serve() {
        Future<Void> reopening = peers.serve(
                ShareRedeliveryRpc.KIND,
                call -> local.redrive(call.groupId(), call.partitionId(), call.offsets(), call.times()));
        return reopening.compose(served -> peers.serve(ShareFetchRpc.KIND, call -> {
            if (call.leaves()) {
                local.leave(call.request().groupId(), call.request().memberId());
                return Future.succeededFuture(Outcome.done(emptyResult()));
            }
            return shareFetchLocal(call.request(), call.params()).map(Outcome::done);
        }));
    }

    private static Visited emptyResult() {
        return new Visited(0, Map.of(), List.of());
    }

    /** Returns the number of brokers that lead these partitions. */
    public int leaderCount(List<PartitionId> places) {
        return byLeader(places).size();
    }

    /** Applies a consumer's acknowledgements and fetches records. The fetch limits are divided among the leaders. */
    public Future<Visited> shareFetch(SessionlessShareRequest shareFetch, ShareFetchParams fetchParams) {
        Set<PartitionId> all = new LinkedHashSet<>(shareFetch.partitions());
        all.addAll(shareFetch.acknowledgements().keySet());
        Map<Integer, List<PartitionId>> leaders = byLeader(List.copyOf(all));
        ShareFetchParams part = fetchParams(
                fetchParams.maxWaitMs(),
                parts(fetchParams.maxBytes(), leaders.size()),
                parts(fetchParams.maxRecords(), leaders.size()));
        if (leaders.size() == 1) {
            return shareFetchOn(leaders.keySet().iterator().next(), shareFetch, part);
        }
        List<Future<Visited>> asked = new ArrayList<>();
        leaders.forEach((node, places) -> asked.add(shareFetchOn(node, part(shareFetch, places), part)));
        return Future.join(asked)
                .map(done -> merge(asked.stream().map(Future::result).toList()));
    }

    /** Completes when a fetch may find records in the partitions, which one broker leads, or after {@code maxWaitMs}. */
    public Future<?> awaitRecords(String groupId, List<PartitionId> partitions, int maxWaitMs) {
        return shareFetch(
                new SessionlessShareRequest(groupId, "", "", partitions, Map.of()), fetchParams(maxWaitMs, 0, 0));
    }

    private static int parts(int whole, int count) {
        return whole == 0 ? 0 : Math.max(1, whole / Math.max(1, count));
    }

    private static SessionlessShareRequest part(SessionlessShareRequest shareFetch, List<PartitionId> places) {
        Map<PartitionId, List<Acknowledgement>> said = new HashMap<>(shareFetch.acknowledgements());
        said.keySet().retainAll(new HashSet<>(places));
        return new SessionlessShareRequest(
                shareFetch.groupId(),
                shareFetch.memberId(),
                shareFetch.client(),
                shareFetch.partitions().stream().filter(places::contains).toList(),
                said);
    }

    private static Visited merge(List<Visited> answers) {
        Map<PartitionId, Optional<OperationError>> acknowledged = new LinkedHashMap<>();
        List<AcquiredPartition> partitions = new ArrayList<>();
        int lockMs = 0;
        for (Visited answer : answers) {
            lockMs = Math.max(lockMs, answer.lockMs());
            acknowledged.putAll(answer.acknowledged());
            partitions.addAll(answer.partitions());
        }
        return new Visited(lockMs, acknowledged, partitions);
    }

    /** Immediately releases the records of a consumer that has left. */
    public void leave(String groupId, String memberId, List<PartitionId> places) {
        SessionlessShareRequest goodbye = new SessionlessShareRequest(groupId, memberId, "", List.of(), Map.of());
        byLeader(places).keySet().forEach(node -> {
            if (node == nodeId) {
                local.leave(groupId, memberId);
            } else {
                // If the request is lost, the leader releases the records when their locks expire.
                peers.call(
                        node,
                        ShareFetchRpc.KIND,
                        new ShareFetchRpc(goodbye, ShareFetchParams.NOTHING, true),
                        RESPONSE_GRACE_MS);
            }
        });
    }

    /** Makes the leader load a group's state, which persists its start offset if it has none. Returns the log start offset. */
    public Future<Outcome<Long>> load(String groupId, PartitionId place) {
        return redeliver(groupId, place, List.of(), 0);
    }

    /** Redelivers acknowledged records to a group. Returns the log start offset. */
    public Future<Outcome<Long>> redeliver(String groupId, PartitionId place, List<Long> offsets, int times) {
        int leader = leaderOf(place);
        return leader == nodeId
                ? local.redrive(groupId, place, offsets, times)
                : peers.call(
                        leader,
                        ShareRedeliveryRpc.KIND,
                        new ShareRedeliveryRpc(groupId, place, offsets, times),
                        RESPONSE_GRACE_MS);
    }

    public Map<Integer, List<PartitionId>> byLeader(List<PartitionId> places) {
        return new PeerSplit<>(places, partition -> Outcome.done(leaderOf(partition))).parts();
    }

    private Future<Visited> shareFetchOn(int node, SessionlessShareRequest shareFetch, ShareFetchParams fetchParams) {
        if (node == nodeId) {
            return shareFetchLocal(shareFetch, fetchParams);
        }
        return peers.call(
                        node,
                        ShareFetchRpc.KIND,
                        new ShareFetchRpc(shareFetch, fetchParams, false),
                        fetchParams.maxWaitMs() + RESPONSE_GRACE_MS)
                .map(outcome -> outcome instanceof Outcome.Done<Visited> done
                        ? done.value()
                        : failedResult(shareFetch, outcome.error()));
    }

    private static Visited failedResult(SessionlessShareRequest shareFetch, OperationError operationError) {
        Map<PartitionId, Optional<OperationError>> acknowledged = new LinkedHashMap<>();
        shareFetch.acknowledgements().keySet().forEach(place -> acknowledged.put(place, Optional.of(operationError)));
        shareFetch.partitions().forEach(place -> acknowledged.put(place, Optional.of(operationError)));
        return new Visited(0, acknowledged, List.of());
    }

    private Future<Visited> shareFetchLocal(SessionlessShareRequest shareFetch, ShareFetchParams fetchParams) {
        return local.fetchSessionless(shareFetch, fetchParams).compose(reply -> {
            long bytes = 0;
            for (ShareFetchResult result : reply.records()) {
                bytes += result.records().sizeBytes();
            }
            if (bytes <= Math.max(LargeRecordPermit.LARGE_BYTES, 2L * fetchParams.maxBytes())) {
                return Future.succeededFuture(inMemory(reply));
            }
            if (!largeRecords.tryAcquire(shareFetch.memberId())) {
                return returnUnsent(shareFetch, reply);
            }
            // The caller converts or sends the batches before the event loop's next task.
            Vertx.currentContext().runOnContext(later -> largeRecords.release());
            return Future.succeededFuture(inMemory(reply));
        });
    }

    private Future<Visited> returnUnsent(SessionlessShareRequest request, ShareReply reply) {
        Map<PartitionId, List<Acknowledgement>> unsent = new HashMap<>();
        Map<PartitionId, Optional<OperationError>> errors = new LinkedHashMap<>(reply.acknowledged());
        for (ShareFetchResult result : reply.records()) {
            result.records().close();
            errors.putIfAbsent(result.partitionId(), result.error().or(() -> Optional.of(LargeRecordPermit.TAKEN)));
            unsent.put(
                    result.partitionId(),
                    result.acquired().stream()
                            .map(run -> Acknowledgement.unsent(run.first(), run.last()))
                            .toList());
        }
        // If this fails, their locks expire.
        return local.fetchSessionless(
                        new SessionlessShareRequest(request.groupId(), request.memberId(), "", List.of(), unsent),
                        ShareFetchParams.NOTHING)
                .map(returned -> new Visited(reply.lockMs(), errors, List.of()));
    }

    public LargeRecordPermit largeRecords() {
        return largeRecords;
    }

    /** Omits partitions that returned no records, for any reason. The next fetch retries them. */
    private static Visited inMemory(ShareReply reply) {
        List<AcquiredPartition> partitions = new ArrayList<>();
        Map<PartitionId, Optional<OperationError>> acknowledged = new LinkedHashMap<>(reply.acknowledged());
        for (ShareFetchResult records : reply.records()) {
            if (records.error().isPresent()) {
                acknowledged.putIfAbsent(records.partitionId(), records.error());
            }
            try (RecordSlice slice = records.records()) {
                if (!records.acquired().isEmpty()) {
                    partitions.add(new AcquiredPartition(
                            records.partitionId(), RecordSlice.copyOf(slice), records.acquired()));
                }
            } catch (IOException unreadable) {
                // The records are redelivered when their locks expire. An acknowledgement keeps its own result.
                acknowledged.putIfAbsent(
                        records.partitionId(),
                        Optional.of(new OperationError(
                                Reason.STORAGE_ERROR, "Failed to read records: " + unreadable.getMessage())));
            }
        }
        return new Visited(reply.lockMs(), acknowledged, partitions);
    }

    /** See {@link SessionlessShareService#skip}. This broker must be the leader. */
    public Future<Optional<OperationError>> skipLocal(
            String groupId, PartitionId partition, Set<Long> offsets, boolean validateOnly) {
        return local.skip(groupId, partition, offsets, validateOnly);
    }

    /** Returns the broker to which a request for the partition is sent. */
    public int leaderOf(PartitionId partition) {
        return Leaders.orLocal(cluster.image(), nodeId, partition.topicId(), "", partition.partition());
    }
}
