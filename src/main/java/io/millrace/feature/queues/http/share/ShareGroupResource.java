package io.millrace.feature.queues.http.share;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static io.millrace.http.RequiredPermissions.onGroup;
import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.Operation.READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.common.OperationError;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.feature.queues.http.model.ShareGroupProgress;
import io.millrace.feature.queues.http.model.SharePartitionProgress;
import io.millrace.feature.queues.partition.SessionlessShareService;
import io.millrace.feature.queues.state.ShareOffsets;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.Doc;
import io.millrace.http.json.Range;
import io.millrace.http.masking.RecordMask;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code GET /admin/groups/{group}/shares}: a share group's offsets in each partition, the records that each
 * member has acquired, and delivery counts. In-memory state comes from the partition leaders, and is absent for
 * partitions without consumers. Thread-safe because it has no state of its own.
 */
public final class ShareGroupResource {
    private static final String HERE = "share-partitions";
    private static final String RELEASE_HERE = "share-release";

    private static final String PLAN_RELEASE_HERE = "share-release-plan";

    /** Longer than the coordinator waits for the partition leaders. */
    private static final int TIMEOUT_MS = 15_000;

    private final SessionlessShareService shares;
    private final ShareOffsets offsets;
    private final ClusterView cluster;
    private final CoordinatorLookup coordinators;
    private final ForwardedRequests forwarded;
    private final ScatterGather nodes;
    private final Optional<String> readOnly;
    private final Supplier<Optional<OperationError>> staleAclError;

    record ShareReleaseRequest(
            String topic,
            @Range(min = 0) int partition,

            @Doc("Also makes the records due that the queue's counts show as delayed") @Nullable
            Boolean delayed) {}

    record ShareReleaseResult(
            @JsonInclude(NON_DEFAULT) boolean dryRun,
            String groupId,
            long released,

            @Doc(ScatterGather.UNRESPONSIVE) List<Integer> unresponsiveBrokers) {}

    record ReleasedCount(long released) {}

    /**
     * Creates the resource.
     *
     * @param readOnly the reason why changes over HTTP are rejected, or empty if they are allowed
     * @param staleAclError the reason why this broker's ACLs may be stale, in which case it shows no keys
     */
    public ShareGroupResource(
            SessionlessShareService shares,
            ShareOffsets offsets,
            ClusterView cluster,
            CoordinatorLookup coordinators,
            ForwardedRequests forwarded,
            ScatterGather nodes,
            Optional<String> readOnly,
            Supplier<Optional<OperationError>> staleAclError) {
        this.staleAclError = staleAclError;
        this.readOnly = readOnly;
        this.shares = shares;
        this.offsets = offsets;
        this.cluster = cluster;
        this.coordinators = coordinators;
        this.forwarded = forwarded;
        this.nodes = nodes;
    }

    public void addTo(RouteTable.Builder routes) {
        nodes.serve(HERE, this::describeLocal);
        nodes.serve(RELEASE_HERE, request -> releaseLocal(request, false));
        nodes.serve(PLAN_RELEASE_HERE, request -> releaseLocal(request, true));
        routes.get(
                        "/admin/groups/{group}/shares",
                        onGroup(DESCRIBE),
                        "Returns a share group's offsets, acquired records, delivery counts and blocking keys per partition")
                .via(forwarded.toOwner("group-shares", this::coordinator, TIMEOUT_MS))
                .handle(ShareGroupProgress.class, this::describe);
        routes.post(
                        "/admin/groups/{group}/shares/release",
                        onGroup(READ),
                        "Releases the records that a share group's consumers have acquired from a partition, for immediate redelivery")
                .destructive()
                .handle(ShareReleaseRequest.class, ShareReleaseResult.class, this::release);
    }

    private Future<Integer> coordinator(ApiRequest request) {
        return Future.succeededFuture(Problems.valueOf(coordinators.ofKnownGroup(request.pathParameter("group")))
                .nodeId());
    }

    /** Immediately releases a partition's acquired records, as if their locks had expired. */
    private Future<ShareReleaseResult> release(ApiRequest request, ShareReleaseRequest target) {
        String groupId = request.pathParameter("group");
        if (readOnly.isPresent() && !request.dryRun()) {
            throw new RequestRejectedException(ProblemCode.READ_ONLY, readOnly.get());
        }
        partitionId(request, target); // Rejects an unknown target before querying any broker.
        return nodes.query(request.dryRun() ? PLAN_RELEASE_HERE : RELEASE_HERE, request)
                .map(responses -> new ShareReleaseResult(
                        request.dryRun(),
                        groupId,
                        responses.as(ReleasedCount.class).stream()
                                .mapToLong(ReleasedCount::released)
                                .sum(),
                        responses.unresponsive()));
    }

    private Future<List<ReleasedCount>> releaseLocal(ApiRequest request, boolean validateOnly) {
        ShareReleaseRequest target = request.bodyAs(ShareReleaseRequest.class);
        PartitionId partition = partitionId(request, target);
        if (cluster.image()
                .topic(partition.topicId())
                .filter(topic -> topic.partitions().get(partition.partition()).leader() == forwarded.nodeId())
                .isEmpty()) {
            return Future.succeededFuture(List.of());
        }
        return shares.releaseAll(
                        request.pathParameter("group"), partition, Boolean.TRUE.equals(target.delayed()), validateOnly)
                .map(released -> List.of(new ReleasedCount(Problems.valueOf(released))));
    }

    private PartitionId partitionId(ApiRequest request, ShareReleaseRequest target) {
        request.permissions().require(RoutePermission.onTopic(READ, target.topic()));
        TopicRegistration topic = cluster.image()
                .topic(target.topic())
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.TOPIC_NOT_FOUND, "Topic '" + target.topic() + "' does not exist."));
        if (target.partition() >= topic.partitions().size()) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "The field 'partition' must be between 0 and "
                            + (topic.partitions().size() - 1) + ".");
        }
        return new PartitionId(topic.id(), target.partition());
    }

    /** The leader masks the keys. */
    private Future<List<SharePartitionProgress>> describeLocal(ApiRequest request) {
        return shares.report(request.pathParameter("group"))
                .map(statuses -> statuses.stream()
                        .flatMap(status -> cluster
                                .image()
                                .topic(status.partitionId().topicId())
                                .stream()
                                .map(topic -> SharePartitionJson.of(topic.name(), status, mask(request, topic))))
                        .toList());
    }

    private Optional<RecordMask> mask(ApiRequest request, TopicRegistration topic) {
        return staleAclError.get().isPresent()
                ? Optional.empty()
                : RecordMask.find(request.permissions(), cluster, topic);
    }

    private Future<ShareGroupProgress> describe(ApiRequest request) {
        String groupId = request.pathParameter("group");
        return offsets.all(groupId)
                .map(Problems::valueOf)
                .compose(persisted -> nodes.query(HERE, request).map(responses -> {
                    Map<TopicPartition, SharePartitionProgress> active = new HashMap<>();
                    responses
                            .as(SharePartitionProgress.class)
                            .forEach(row -> active.put(new TopicPartition(row.topic(), row.partition()), row));
                    List<SharePartitionProgress> partitions = persisted.stream()
                            .filter(offset -> request.permissions()
                                    .canSeeTopic(offset.partition().topic()))
                            .map(offset -> merge(offset, active.get(offset.partition())))
                            .sorted(Comparator.comparing(SharePartitionProgress::topic)
                                    .thenComparingInt(SharePartitionProgress::partition))
                            .toList();
                    return new ShareGroupProgress(groupId, partitions, responses.unresponsive());
                }));
    }

    private static SharePartitionProgress merge(
            ShareOffsets.PartitionOffset persisted, @Nullable SharePartitionProgress active) {
        Long startOffset = persisted.startOffset() < 0 ? null : persisted.startOffset();
        return new SharePartitionProgress(
                persisted.partition().topic(),
                persisted.partition().partition(),
                active == null ? startOffset : active.startOffset(),
                active == null ? null : active.activity(),
                persisted.lag() < 0 ? null : persisted.lag());
    }
}
