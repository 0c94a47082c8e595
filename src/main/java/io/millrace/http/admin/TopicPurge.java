package io.millrace.http.admin;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.DELETE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.common.OperationError;
import io.millrace.common.RecordAmount;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.admin.PartitionPurge.PurgedPartition;
import io.millrace.http.admin.TopicUsage.TopicUse;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.dependents.TopicDependent;
import io.millrace.http.dependents.TopicDependents;
import io.millrace.http.json.Doc;
import io.millrace.http.proxy.TopicViews;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.InternalTopicDefinition;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.protection.DeletionProtection;
import io.millrace.monitoring.LeaderRecords;
import io.millrace.monitoring.LeaderRecords.Range;
import io.millrace.partition.service.OffsetService;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Deletes all records of a topic but keeps the topic. Each broker handles the partitions it leads. Thread-safe because it has no mutable state.
 */
public final class TopicPurge {
    private static final String EMPTY_HERE = "topic-empty";

    record PurgePlan(
            boolean dryRun,
            String topic,
            long records,
            @Doc("Whether records is an estimate") boolean recordsEstimated,
            List<PurgedPartition> partitions,
            int missingPartitions,
            @JsonInclude(NON_NULL) @Nullable TopicUse use,

            @Doc("Only in a dry run") @JsonInclude(NON_EMPTY)
            List<TopicDependent> dependents) {}

    private final ClusterView cluster;
    private final TopicViews views;
    private final PartitionPurge partitions;
    private final LeaderRecords records;
    private final ScatterGather nodes;
    private final TopicUsage topicUsage;
    private final TopicDependents dependents;
    private final int nodeId;

    /**
     * Creates the resource.
     *
     * @param offsets rejects deletions if the broker's HTTP API is read-only
     */
    public TopicPurge(
            ClusterView cluster,
            OffsetService offsets,
            LeaderRecords records,
            ScatterGather nodes,
            TopicUsage topicUsage,
            TopicDependents dependents,
            int nodeId) {
        this.cluster = cluster;
        this.views = new TopicViews(cluster);
        this.partitions = new PartitionPurge(offsets);
        this.records = records;
        this.nodes = nodes;
        this.topicUsage = topicUsage;
        this.dependents = dependents;
        this.nodeId = nodeId;
    }

    public void addTo(RouteTable.Builder routes) {
        nodes.serve(EMPTY_HERE, this::purgeLocal);
        routes.post(
                        "/admin/topics/{topic}/empty",
                        onTopic(DELETE),
                        "Deletes all records of a topic without deleting the topic")
                .destructive()
                .handle(PurgePlan.class, this::purge);
    }

    private Future<PurgePlan> purge(ApiRequest request) {
        TopicRegistration topic = views.topic(request);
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
        boolean dryRun = request.dryRun();
        Future<TopicUse> usage = dryRun ? topicUsage.of(topic, request.permissions()) : Future.succeededFuture();
        Future<List<TopicDependent>> affected =
                dryRun ? dependents.of(List.of(topic), request.permissions()) : Future.succeededFuture(List.of());
        return nodes.queryLeadersOf(EMPTY_HERE, request, topic).compose(responses -> {
            List<PurgedPartition> purged = responses.as(PurgedPartition.class).stream()
                    .sorted(Comparator.comparingInt(PurgedPartition::partition))
                    .toList();
            long total = purged.stream().mapToLong(PurgedPartition::records).sum();
            int missing = topic.partitions().size() - purged.size();
            return Future.all(usage, affected)
                    .map(both -> new PurgePlan(
                            dryRun,
                            topic.name(),
                            total,
                            purged.stream().anyMatch(PurgedPartition::recordsEstimated),
                            purged,
                            missing,
                            usage.result(),
                            affected.result()));
        });
    }

    private Future<List<PurgedPartition>> purgeLocal(ApiRequest request) {
        TopicRegistration topic = views.topic(request);
        boolean dryRun = request.dryRun();
        List<Future<PurgedPartition>> emptied = cluster.image().topic(topic.id()).orElse(topic).partitions().stream()
                .filter(partition -> partition.leader() == nodeId)
                .map(partition -> partitions.purge(
                        new PartitionRef(topic.id(), topic.name(), partition.partition(), -1),
                        range -> count(topic, range),
                        dryRun))
                .toList();
        return Future.all(emptied).map(all -> all.list());
    }

    /** Fails if the partition would refuse the deletion. */
    private Future<RecordAmount> count(TopicRegistration topic, Range range) {
        Problems.throwIfPresent(records.deletionError(topic, range.partition(), range.toOffsetExclusive())
                .map(message -> new OperationError(OperationError.Reason.POLICY_VIOLATION, message)));
        return records.count(topic, List.of(range))
                .map(counted -> counted.isEmpty()
                        ? RecordAmount.ofOffsets(range.toOffsetExclusive() - range.fromOffset())
                        : counted.get(0).amount());
    }
}
