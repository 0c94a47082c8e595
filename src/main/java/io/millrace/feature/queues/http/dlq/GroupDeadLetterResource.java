package io.millrace.feature.queues.http.dlq;

import static io.millrace.http.RequiredPermissions.onGroup;
import static io.millrace.security.access.Operation.READ;

import io.millrace.common.InternalGroups;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.group.DeadLetterConfig;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.command.ShareGroupDescribe;
import io.millrace.coordinator.group.command.SkipRecords;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.feature.queues.dlq.DeadLetterMetadata;
import io.millrace.feature.queues.dlq.DeadLetterReason;
import io.millrace.feature.queues.dlq.DeadLetterTopics;
import io.millrace.feature.queues.dlq.DeadLetterWriter;
import io.millrace.feature.queues.http.model.GroupDlqRequest;
import io.millrace.feature.queues.http.model.GroupDlqResult;
import io.millrace.feature.queues.routing.RoutedShares;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.PlanId;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.SequentialReads;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Serves {@code POST /admin/groups/{group}/dead-letters}, which sends records to the DLQ for a consumer group and
 * advances its committed offset past them. Requests are forwarded to the group coordinator.
 * For a share group, the coordinator passes them on to the partition leader, which archives the records.
 * Thread-safe because it has
 * no state of its own.
 */
final class GroupDeadLetterResource {
    private static final String ON_LEADER = "share-dead-letters";
    private static final int TIMEOUT_MS = 60_000;
    private static final int MAX_RECORDS = 1_000;

    private final DeadLetterTopicLookup topics;
    private final DeadLetterTopics deadLetterTopics;
    private final DeadLetterWriter deadLetterWriter;
    private final DeadLetterReader reads;
    private final GroupService groups;
    private final ForwardedRequests forwarded;
    private final CoordinatorLookup coordinators;
    private final RoutedShares shares;

    GroupDeadLetterResource(
            DeadLetterTopicLookup topics,
            DeadLetterTopics deadLetterTopics,
            DeadLetterWriter deadLetterWriter,
            DeadLetterReader reads,
            GroupService groups,
            ForwardedRequests forwarded,
            CoordinatorLookup coordinators,
            RoutedShares shares) {
        this.shares = shares;
        this.topics = topics;
        this.deadLetterTopics = deadLetterTopics;
        this.deadLetterWriter = deadLetterWriter;
        this.reads = reads;
        this.groups = groups;
        this.forwarded = forwarded;
        this.coordinators = coordinators;
    }

    void addTo(RouteTable.Builder routes) {
        routes.post(
                        "/admin/groups/{group}/dead-letters",
                        onGroup(READ),
                        "Sends records to a group's DLQ and advances its committed offset past them")
                .description(
                        "For a share group, the records must be pending. They are archived, which unblocks their keys.")
                .query(PlanId.PARAMETER)
                .destructive()
                .via(forwarded.toOwner("group-dead-letters", this::coordinator, TIMEOUT_MS))
                .handle(GroupDlqRequest.class, GroupDlqResult.class, this::dispatch);
        forwarded.register(
                ON_LEADER,
                request -> write(request, request.bodyAs(GroupDlqRequest.class), true)
                        .map(ApiReply::ok));
    }

    private Future<GroupDlqResult> dispatch(ApiRequest request, GroupDlqRequest body) {
        String groupId = request.pathParameter("group");
        request.permissions().require(RoutePermission.onTopic(READ, body.topic()));
        return groups.submit(groupId, new ShareGroupDescribe(groupId)).compose(described -> {
            if (!(described instanceof Outcome.Done<ShareGroupDescribe.Reply>) || InternalGroups.contains(groupId)) {
                return write(request, body, false);
            }
            if (!body.advance()) {
                throw new RequestRejectedException(
                        ProblemCode.UNPROCESSABLE,
                        "Group " + groupId
                                + " is a share group, so its DLQ records are always archived. Set 'advance' to true.");
            }
            int leader = shares.leaderOf(
                    new PartitionId(topics.requireExisting(body.topic()).id(), body.partition()));
            return forwarded
                    .onNode(leader, ON_LEADER, request, TIMEOUT_MS)
                    .map(reply -> reply.requireSuccess().bodyAs(GroupDlqResult.class));
        });
    }

    private Future<Integer> coordinator(ApiRequest request) {
        return coordinators
                .ofGroup(request.pathParameter("group"))
                .map(outcome -> Problems.valueOf(outcome).nodeId());
    }

    /** The records to send to the DLQ. Immutable by convention. */
    private record WriteRequest(
            String groupId,
            TopicRegistration topic,
            int partition,
            DeadLetterReader.Span span,
            TreeSet<Long> offsets,
            boolean advance,
            boolean share) {
        TopicPartition topicPartition() {
            return new TopicPartition(topic.name(), partition);
        }
    }

    private Future<GroupDlqResult> write(ApiRequest request, GroupDlqRequest body, boolean share) {
        String groupId = request.pathParameter("group");
        TopicRegistration topic = topics.requireExisting(body.topic());
        PlanId.verify(request, "topic " + topic.name(), topic.id());
        int partition = body.partition();
        if (partition >= topic.partitions().size()) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "The field 'partition' must be between 0 and "
                            + (topic.partitions().size() - 1) + ".");
        }
        TreeSet<Long> offsets = new TreeSet<>(body.offsets());
        String error = Objects.requireNonNullElse(body.error(), "");
        String member = Objects.requireNonNullElse(body.member(), "");
        if (offsets.isEmpty() || offsets.size() > MAX_RECORDS || offsets.first() < 0) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE, "Specify 1 to " + MAX_RECORDS + " non-negative offsets.");
        }
        DeadLetterConfig config = deadLetterTopics.configOf(groupId);
        if (!config.isEnabled()) {
            throw new RequestRejectedException(
                    ProblemCode.ILLEGAL_STATE,
                    "Group " + groupId
                            + " has no DLQ topic. Set errors.deadletterqueue.topic.name in the group's configuration.");
        }
        boolean dryRun = request.dryRun();
        return reads.span(topic, partition).compose(span -> {
            TreeSet<Long> there = new TreeSet<>(offsets.subSet(span.first(), span.end()));
            if (there.isEmpty()) {
                throw new RequestRejectedException(
                        ProblemCode.OFFSET_OUT_OF_RANGE,
                        "None of the offsets is in the log: " + topic.name() + "-" + partition + " has offsets "
                                + span.first() + " to " + (span.end() - 1) + ".");
            }
            WriteRequest target = new WriteRequest(groupId, topic, partition, span, there, body.advance(), share);
            DeadLetterMetadata deadLetterMetadata = new DeadLetterMetadata(
                    groupId,
                    target.topicPartition(),
                    topic.id(),
                    share ? DeadLetterReason.REJECTED : DeadLetterReason.NACK,
                    0,
                    member,
                    error,
                    0);
            return write(target, offsets, dryRun ? Optional.empty() : Optional.of(deadLetterMetadata), config);
        });
    }

    private Future<GroupDlqResult> write(
            WriteRequest target, Set<Long> requested, Optional<DeadLetterMetadata> metadata, DeadLetterConfig config) {
        boolean dryRun = metadata.isEmpty();
        TreeSet<Long> found = new TreeSet<>();
        Supplier<Future<Void>> copy = () -> copy(target, metadata, config, found);
        Future<GroupDlqResult.Committed> moved = target.share()
                ? skip(target, requested, true)
                        .compose(pending -> copy.get())
                        .compose(done -> skip(target, found, dryRun))
                        .map(new GroupDlqResult.Committed(null, null))
                : committed(target).compose(now -> copy.get().compose(done -> advanceOffset(target, now, dryRun)));
        return moved.map(committed -> {
            TreeSet<Long> missing = new TreeSet<>(requested);
            missing.removeAll(found);
            return new GroupDlqResult(
                    dryRun,
                    target.groupId(),
                    config.topic(),
                    found.size(),
                    List.copyOf(missing),
                    committed,
                    PlanId.of(target.topic().id()));
        });
    }

    /** Writes the DLQ records, one read at a time. Without failure metadata, it only checks which records exist. */
    private Future<Void> copy(
            WriteRequest target, Optional<DeadLetterMetadata> metadata, DeadLetterConfig config, Set<Long> found) {
        return reads.find(
                        target.topic(),
                        target.partition(),
                        target.span(),
                        target.offsets(),
                        (batches, here) -> metadata.isEmpty()
                                ? Future.succeededFuture()
                                : deadLetterWriter
                                        .write(metadata.get(), config, batches, here::contains)
                                        .map(Problems::valueOf))
                .map(found::addAll)
                .mapEmpty();
    }

    private Future<Void> skip(WriteRequest target, Set<Long> offsets, boolean validateOnly) {
        return shares.skipLocal(
                        target.groupId(),
                        new PartitionId(target.topic().id(), target.partition()),
                        offsets,
                        validateOnly)
                .map(error -> {
                    Problems.throwIfPresent(error);
                    return null;
                });
    }

    private Future<Long> committed(WriteRequest target) {
        OffsetFetch fetch = new OffsetFetch(
                target.groupId(), Optional.empty(), -1, false, Optional.of(List.of(target.topicPartition())));
        return groups.submit(target.groupId(), fetch)
                .map(outcome -> Problems.valueOf(outcome).offsets().get(0).offset());
    }

    /**
     * Returns the old and new committed offsets. The offset advances past dead-lettered records but never skips any
     * other record.
     */
    private Future<GroupDlqResult.Committed> advanceOffset(WriteRequest target, long now, boolean dryRun) {
        Long before = now < 0 ? null : now;
        if (!target.advance()) {
            return Future.succeededFuture(new GroupDlqResult.Committed(before, before));
        }
        // Retention may have deleted the record at the committed offset.
        long first =
                now < 0 ? target.offsets().first() : Math.max(now, target.span().first());
        return offsetAfter(target, first).compose(next -> {
            SkipRecords skip = new SkipRecords(
                    target.groupId(), target.topic().id(), target.topicPartition(), next, SkipRecords.Cause.OPERATOR);
            return (dryRun || next <= now
                            ? Future.<Void>succeededFuture()
                            : groups.submit(target.groupId(), skip)
                                    .map(Problems::valueOf)
                                    .<Void>mapEmpty())
                    .map(done -> new GroupDlqResult.Committed(before, Math.max(now, next)));
        });
    }

    private Future<Long> offsetAfter(WriteRequest target, long first) {
        long[] next = {first};
        return reads.scan(target.topic(), target.partition(), first, target.span(), (extractor, batches) -> {
                    boolean[] stopped = {false};
                    extractor.forEach(record -> {
                        stopped[0] = !target.offsets().contains(record.offset());
                        next[0] = stopped[0] ? next[0] : record.offset() + 1;
                        return !stopped[0];
                    });
                    boolean over = stopped[0] || next[0] > target.offsets().last();
                    next[0] = over ? next[0] : extractor.nextOffset();
                    return () -> Future.succeededFuture(over ? SequentialReads.Step.STOP : next[0]);
                })
                .map(over -> next[0]);
    }
}
