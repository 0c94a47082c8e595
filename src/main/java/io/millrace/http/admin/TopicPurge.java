package io.millrace.http.admin;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.DELETE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.http.ApiRequest;
import io.millrace.http.OptionalBody;
import io.millrace.http.PlanId;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestBodies;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.admin.TopicUsage.TopicUse;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.dependents.TopicDependent;
import io.millrace.http.dependents.TopicDependents;
import io.millrace.http.json.Doc;
import io.millrace.http.json.Range;
import io.millrace.http.proxy.TopicViews;
import io.millrace.http.spec.Param;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.protection.DeletionProtection;
import io.millrace.metadata.internaltopic.InternalTopicDefinition;
import io.millrace.service.PartitionPurge;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the first or all records of a topic but keeps the topic. Each broker handles the partitions it leads. Immutable.
 *
 * @param partitions rejects deletions if the broker's HTTP API is read-only
 */
public record TopicPurge(
        ClusterView cluster,
        PartitionPurge partitions,
        ScatterGather nodes,
        TopicUsage topicUsage,
        TopicDependents dependents,
        int nodeId) {
    private static final String EMPTY_HERE = "topic-empty";

    /** Brokers of 1.0.0 send this name to delete only some of the records. */
    private static final String TRIM_HERE = "topic-trim";

    /** Has its own name, because a broker of 1.0.0 would ignore the end offsets of the plan and delete everything. */
    private static final String PLANNED_HERE = "topic-trim-planned";

    /** The offset before which the records of a partition are deleted. */
    public record EndOffset(
            @Range(min = 0) int partition, @Range(min = 0) long offset) {}

    /** Limits a deletion to the records that its plan has counted. */
    @OptionalBody
    public record PlannedRecords(
            @Doc("The end_offsets of the dry run. Later records and other partitions are kept") @Nullable
            List<EndOffset> endOffsets) {}

    public record PurgedPartition(
            int partition,
            long records,
            @JsonInclude(NON_DEFAULT) boolean recordsEstimated,
            @JsonInclude(NON_NULL) @Nullable Long logStartOffset,
            @JsonInclude(NON_NULL) @Nullable Long endOffset,
            @JsonInclude(NON_NULL) @Nullable Integer errorCode,
            @JsonInclude(NON_NULL) @Nullable String message) {
        static PurgedPartition of(PartitionPurge.Purged purged) {
            Optional<Problem> problem = purged.error().map(Problems::of);
            return new PurgedPartition(
                    purged.partition(),
                    purged.amount().records(),
                    purged.amount().estimated(),
                    purged.logStartOffset(),
                    purged.endOffset(),
                    problem.map(one -> one.code().code()).orElse(null),
                    problem.map(Problem::detail).orElse(null));
        }
    }

    public record PurgePlan(
            boolean dryRun,
            String topic,
            long records,
            @Doc("Whether records is an estimate") boolean recordsEstimated,
            List<PurgedPartition> partitions,
            int missingPartitions,
            @JsonInclude(NON_NULL) @Nullable TopicUse use,

            @Doc("Only in a dry run") @JsonInclude(NON_EMPTY)
            List<TopicDependent> dependents,

            @Doc("Where the deleted records end. Send them in the body after a dry run")
            List<EndOffset> endOffsets,

            @Doc(PlanId.FIELD) String planId) {}

    public void addTo(RouteTable.Builder routes) {
        nodes.serve(EMPTY_HERE, this::purgeLocal);
        nodes.serve(TRIM_HERE, this::purgeLocal);
        nodes.serve(PLANNED_HERE, this::purgeLocal);
        routes.post(
                        "/admin/topics/{topic}/empty",
                        onTopic(DELETE),
                        "Deletes all records of a topic, or the oldest ones, without deleting the topic")
                .destructive()
                .query(
                        Param.number("before_offset", "Delete only the records before this offset"),
                        Param.number(
                                "before_ms",
                                "Delete only the records before the first one with this or a later timestamp"),
                        Param.number("partition", "Delete records only from this partition"),
                        PlanId.PARAMETER)
                .accepts(PlannedRecords.class)
                .handle(PurgePlan.class, this::purge);
    }

    private Future<PurgePlan> purge(ApiRequest request) {
        TopicRegistration topic = new TopicViews(cluster).topic(request);
        String planId = PlanId.verify(request, "topic " + topic.name(), topic.id());
        if (topic.isView()) {
            throw new RequestRejectedException(ProblemCode.NOT_ALLOWED, topic.viewMessage("delete records from"));
        }
        Problems.throwIfPresent(DeletionProtection.recordDeletionError(topic));
        InternalTopicDefinition.of(topic.name()).ifPresent(definition -> {
            throw new RequestRejectedException(
                    ProblemCode.NOT_ALLOWED,
                    topic.name() + " is an internal topic that holds " + definition.contents()
                            + ". Only brokers can delete its records.");
        });
        int selected = selected(topic, request).size();
        boolean trims = !bound(request).equals(PartitionPurge.Bound.ALL)
                || selected < topic.partitions().size();
        String handler = plannedEnds(request).isPresent() ? PLANNED_HERE : trims ? TRIM_HERE : EMPTY_HERE;
        boolean dryRun = request.dryRun();
        Future<TopicUse> usage = dryRun ? topicUsage.of(topic, request.permissions()) : Future.succeededFuture();
        Future<List<TopicDependent>> affected =
                dryRun ? dependents.of(List.of(topic), request.permissions()) : Future.succeededFuture(List.of());
        return nodes.queryLeadersOf(handler, request, topic).compose(responses -> {
            List<PurgedPartition> purged = responses.as(PurgedPartition.class).stream()
                    .sorted(Comparator.comparingInt(PurgedPartition::partition))
                    .toList();
            long total = purged.stream().mapToLong(PurgedPartition::records).sum();
            int missing = selected - purged.size();
            return Future.all(usage, affected)
                    .map(both -> new PurgePlan(
                            dryRun,
                            topic.name(),
                            total,
                            purged.stream().anyMatch(PurgedPartition::recordsEstimated),
                            purged,
                            missing,
                            usage.result(),
                            affected.result(),
                            endOffsets(purged),
                            planId));
        });
    }

    private static List<EndOffset> endOffsets(List<PurgedPartition> purged) {
        return purged.stream()
                .filter(one -> one.message() == null)
                .map(one -> new EndOffset(one.partition(), Objects.requireNonNull(one.endOffset())))
                .toList();
    }

    private static Optional<Map<Integer, Long>> plannedEnds(ApiRequest request) {
        Optional<List<EndOffset>> ends = RequestBodies.omits(request.body(), PlannedRecords.class)
                ? Optional.empty()
                : Optional.ofNullable(request.bodyAs(PlannedRecords.class).endOffsets());
        if (ends.isPresent() && !bound(request).equals(PartitionPurge.Bound.ALL)) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER, "Specify only one of end_offsets, before_offset and before_ms.");
        }
        return ends.map(
                all -> all.stream().collect(Collectors.toMap(EndOffset::partition, EndOffset::offset, Math::min)));
    }

    private Future<List<PurgedPartition>> purgeLocal(ApiRequest request) {
        TopicRegistration topic = new TopicViews(cluster).topic(request);
        PlanId.verify(request, "topic " + topic.name(), topic.id());
        Optional<Map<Integer, Long>> planned = plannedEnds(request);
        Map<Integer, PartitionPurge.Bound> bounds =
                selected(cluster.image().topic(topic.id()).orElse(topic), request).stream()
                        .filter(partition -> partition.leader() == nodeId)
                        .map(PartitionRegistration::partition)
                        .collect(Collectors.toMap(
                                partition -> partition,
                                partition -> planned.map(
                                                ends -> PartitionPurge.Bound.before(ends.getOrDefault(partition, 0L)))
                                        .orElseGet(() -> bound(request))));
        return partitions
                .purge(topic, bounds, request.dryRun())
                .map(purged -> purged.stream().map(PurgedPartition::of).toList());
    }

    private static List<PartitionRegistration> selected(TopicRegistration topic, ApiRequest request) {
        return number(request, "partition", topic.partitions().size() - 1)
                .map(index -> List.of(topic.partitions().get(index.intValue())))
                .orElse(topic.partitions());
    }

    private static PartitionPurge.Bound bound(ApiRequest request) {
        var bound = new PartitionPurge.Bound(
                number(request, "before_offset", Long.MAX_VALUE), number(request, "before_ms", Long.MAX_VALUE));
        if (bound.offset().isPresent() && bound.timestampMs().isPresent()) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER, "Specify only one of before_offset and before_ms.");
        }
        return bound;
    }

    /** An empty value, as from an unset variable, must not select all records. */
    private static Optional<Long> number(ApiRequest request, String name, long most) {
        if (request.queryParameter(name).isEmpty()) {
            return Optional.empty();
        }
        long value = request.queryNumber(name, -1, 0, most);
        if (value < 0) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER, "The parameter " + name + " is empty. Specify a number.");
        }
        return Optional.of(value);
    }
}
