package io.millrace.feature.schedules.http;

import static io.millrace.http.RequiredPermissions.CHECKED_BY_RESOURCE;
import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.WRITE;

import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.feature.schedules.http.LeaderRequests.LedPartition;
import io.millrace.feature.schedules.http.ScheduleJson.PendingPage;
import io.millrace.feature.schedules.http.ScheduleJson.PendingRecord;
import io.millrace.feature.schedules.http.ScheduleJson.ScheduleCancellation;
import io.millrace.feature.schedules.http.ScheduleJson.ScheduleCancellation.Canceled;
import io.millrace.feature.schedules.http.ScheduleJson.ScheduleList;
import io.millrace.feature.schedules.http.ScheduleJson.ScheduleSummary;
import io.millrace.feature.schedules.runtime.ScheduleQueries.Position;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.PlanId;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RequiredPermissions;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.ApiJson;
import io.millrace.http.masking.RecordMask;
import io.millrace.http.spec.Param;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists schedule topics, and lists and cancels their pending records. Any broker accepts a request, and combines the
 * responses that {@link LeaderRequests} gives on the leaders. Thread-safe because it has no mutable state.
 */
public final class ScheduleResource {
    private static final long TIMEOUT_MS = 12_000;
    private static final int OK = 200;

    private final ClusterView cluster;
    private final ForwardedRequests forwarded;
    private final ScatterGather brokers;

    public ScheduleResource(ClusterView cluster, ForwardedRequests forwarded, ScatterGather brokers) {
        this.cluster = cluster;
        this.forwarded = forwarded;
        this.brokers = brokers;
    }

    public void addTo(RouteTable.Builder routes) {
        Param id = Param.text("id", "The schedule-id of the record");
        routes.get(
                        "/admin/schedules",
                        CHECKED_BY_RESOURCE,
                        "Lists schedule topics with their pending records and next due time")
                .handle(ScheduleList.class, request -> summaries(request.permissions(), topic -> true));
        routes.get(
                        "/admin/schedules/{topic}",
                        RequiredPermissions.toViewTopic(),
                        "Lists the pending records of a schedule topic in the order of their due times")
                .query(
                        id,
                        Param.text("from", "The earliest due time: RFC 3339, or milliseconds since the epoch"),
                        Param.text("to", "The latest due time"),
                        Param.text("search", "Text that the key, the value or a header must contain"),
                        Param.flag("content", "Whether to add the start of each key and value"),
                        Param.text("cursor", "The cursor of the previous response"),
                        Param.number("limit", "The maximum number of records"))
                .returns(PendingPage.class)
                .handleRaw(this::records);
        routes.delete("/admin/schedules/{topic}", onTopic(WRITE), "Cancels the pending record that has an ID")
                .query(id)
                .query(PlanId.PARAMETER)
                .destructive()
                .returns(ScheduleCancellation.class)
                .handleRaw(this::cancelId);
        routes.delete(
                        "/admin/schedules/{topic}/{partition}/{offset}",
                        onTopic(WRITE),
                        "Cancels the pending record at an offset")
                .query(PlanId.PARAMETER)
                .destructive()
                .returns(ScheduleCancellation.class)
                .handleRaw(this::cancelOffset);
    }

    Future<ScheduleList> summaries(CallerPermissions caller, Predicate<TopicRegistration> selected) {
        List<TopicRegistration> topics = cluster.image().topicsByName().values().stream()
                .filter(topic -> ScheduleSettings.isEnabled(topic.overrides())
                        && selected.test(topic)
                        && caller.canSeeTopic(topic.name()))
                .sorted(Comparator.comparing(TopicRegistration::name))
                .toList();
        List<Integer> leaders = topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(PartitionRegistration::hasLeader)
                .map(PartitionRegistration::leader)
                .distinct()
                .sorted()
                .toList();
        return brokers.query(LeaderRequests.STATUS, BrokerCall.NONE, leaders).map(responses -> {
            Map<String, List<LedPartition>> byTopic =
                    responses.results().stream().collect(Collectors.groupingBy(LedPartition::topic));
            List<ScheduleSummary> summaries = topics.stream()
                    .map(topic -> summary(topic, byTopic.getOrDefault(topic.name(), List.of()), caller))
                    .toList();
            return new ScheduleList(summaries, responses.unresponsive());
        });
    }

    /** Errors can name the target and the DLQ, which the caller must be allowed to see. */
    private static ScheduleSummary summary(
            TopicRegistration topic, List<LedPartition> partitions, CallerPermissions caller) {
        String target = ScheduleSettings.targetOf(topic.overrides());
        boolean seesTarget = caller.canSeeTopic(target);
        long loaded = partitions.stream()
                .filter(status -> !status.loading())
                .map(LedPartition::partition)
                .distinct()
                .count();
        return new ScheduleSummary(
                topic.name(),
                seesTarget ? target : null,
                topic.partitions().size(),
                loaded == topic.partitions().size(),
                partitions.stream().mapToLong(LedPartition::pending).sum(),
                partitions.stream()
                        .flatMap(status -> Stream.ofNullable(status.nextDueMs()))
                        .min(Long::compare)
                        .orElse(null),
                partitions.stream().mapToLong(LedPartition::overdueMs).max().orElse(0),
                partitions.stream()
                        .flatMap(status -> Stream.ofNullable(status.error()))
                        .findFirst()
                        .map(error -> seesTarget ? error : "Records cannot be delivered to the target topic.")
                        .orElse(null));
    }

    private Future<ApiReply> records(ApiRequest request) {
        int limit = LeaderRequests.selection(request).limit() - 1;
        TopicRegistration topic = LeaderRequests.topic(cluster, request);
        boolean filtered = RecordMask.of(request.permissions(), cluster, topic).hidesFields()
                || PendingPreviews.search(request).isPresent();
        return fromLeaders(
                topic, topic.partitions(), filtered ? LeaderRequests.SEARCH : LeaderRequests.LIST, request, replies -> {
                    List<PendingScan.Result> parts = replies.stream()
                            .map(reply -> filtered
                                    ? reply.bodyAs(PendingScan.Result.class)
                                    : new PendingScan.Result(ApiJson.readList(reply.body(), PendingRecord.class), null))
                            .toList();
                    PendingScan.Result page = PendingScan.Result.merge(parts, limit);
                    Position next = page.next();
                    return ApiReply.ok(new PendingPage(
                            page.records(),
                            next == null ? null : next.dueMs() + ":" + next.partition() + ":" + next.offset()));
                });
    }

    private Future<ApiReply> cancelId(ApiRequest request) {
        String id = request.queryParameter("id")
                .filter(text -> !text.isBlank())
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.BAD_PARAMETER, "Specify the schedule-id to cancel with ?id=."));
        TopicRegistration topic = LeaderRequests.topic(cluster, request);
        return cancel(topic, topic.partitions(), request, "with ID '" + id + "' in " + topic.name());
    }

    private Future<ApiReply> cancelOffset(ApiRequest request) {
        long offset = LeaderRequests.offset(request);
        int number = request.pathNumber("partition", ProblemCode.PARTITION_NOT_FOUND);
        TopicRegistration topic = LeaderRequests.topic(cluster, request);
        PartitionRegistration partition = topic.partition(number)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.PARTITION_NOT_FOUND,
                        "Partition " + number + " of topic '" + topic.name() + "' does not exist."));
        return cancel(topic, List.of(partition), request, "at offset " + offset + " of " + topic.name() + "-" + number);
    }

    private Future<ApiReply> cancel(
            TopicRegistration topic, List<PartitionRegistration> partitions, ApiRequest request, String place) {
        String planId = PlanId.verify(request, "topic " + topic.name(), topic.id());
        String handler = request.dryRun() ? LeaderRequests.CANCEL_DRY_RUN : LeaderRequests.CANCEL;
        return fromLeaders(topic, partitions, handler, request, replies -> {
            List<Canceled> records = replies.stream()
                    .flatMap(reply -> ApiJson.readList(reply.body(), Canceled.class).stream())
                    .toList();
            if (records.isEmpty()) {
                throw new RequestRejectedException(
                        ProblemCode.SCHEDULED_RECORD_NOT_FOUND,
                        "No record is pending " + place + ". It may have been delivered, canceled or replaced.");
            }
            return ApiReply.ok(new ScheduleCancellation(request.dryRun(), records, planId));
        });
    }

    /** Fails unless every leader responds, because a partial result would look like a complete one. */
    private Future<ApiReply> fromLeaders(
            TopicRegistration topic,
            List<PartitionRegistration> partitions,
            String handler,
            ApiRequest request,
            Function<List<ApiReply>, ApiReply> combine) {
        partitions.forEach(partition -> Problems.throwIfPresent(partition.noLeaderError(topic.name())));
        Map<Integer, String> byLeader = partitions.stream()
                .collect(Collectors.groupingBy(
                        PartitionRegistration::leader,
                        Collectors.mapping(
                                partition -> Integer.toString(partition.partition()), Collectors.joining(","))));
        List<Future<ApiReply>> replies = byLeader.entrySet().stream()
                .map(leader -> forwarded.onNode(
                        leader.getKey(),
                        handler,
                        request.withQuery(LeaderRequests.PARTITIONS, leader.getValue()),
                        TIMEOUT_MS))
                .toList();
        return Future.all(replies).map(all -> {
            List<ApiReply> received = all.list();
            return received.stream()
                    .filter(reply -> reply.status() != OK)
                    .findFirst()
                    .orElseGet(() -> combine.apply(received));
        });
    }
}
