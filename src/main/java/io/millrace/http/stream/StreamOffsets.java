package io.millrace.http.stream;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.command.SkipRecords;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.AsyncLoop;
import io.millrace.http.CallerPermissions;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RequiredPermissions;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ApplicationApiLevel;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.VisibleTopics;
import io.millrace.http.json.ApiJson;
import io.millrace.http.json.Doc;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.millrace.security.access.Operation;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The committed offsets of the groups that stream through the application API. Requests run on the group coordinator.
 * Thread-safe because it has no mutable state.
 */
public final class StreamOffsets {
    static final String EXAMPLE_ID = "Uq3ZfVn0Qx2mC9aT1bLw7g.0:42,1:7";
    private static final String START = "stream-start";
    private static final int TIMEOUT_MS = 30_000;
    private static final int MAX_CONCURRENT_PARTITIONS = 64;

    private final ClusterView cluster;
    private final GroupService groups;
    private final RoutedOffsets offsets;
    private final CoordinatorLookup coordinators;
    private final ForwardedRequests forwarded;
    private final ApiHandler start;

    record CommitEvent(
            @Doc("The ID of the last event that the client has processed")
            String id) {}

    record GroupOffsets(
            @Doc("The group's committed offsets in the topic, by partition")
            Map<String, Long> offsets) {
        static GroupOffsets of(Map<Integer, Long> byPartition) {
            Map<String, Long> offsets = new LinkedHashMap<>();
            byPartition.forEach((partition, offset) -> offsets.put(partition.toString(), offset));
            return new GroupOffsets(offsets);
        }

        Map<Integer, Long> byPartition() {
            return offsets.entrySet().stream()
                    .collect(Collectors.toMap(entry -> Integer.valueOf(entry.getKey()), Map.Entry::getValue));
        }
    }

    record StartRequest(String topicId, boolean fromLatest) {}

    public StreamOffsets(
            ClusterView cluster,
            GroupService groups,
            RoutedOffsets offsets,
            CoordinatorLookup coordinators,
            ForwardedRequests forwarded) {
        this.cluster = cluster;
        this.groups = groups;
        this.offsets = offsets;
        this.coordinators = coordinators;
        this.forwarded = forwarded;
        this.start = forwarded.byOwner(START, this::coordinator, TIMEOUT_MS, this::initialize);
    }

    void addTo(RouteTable.Builder routes) {
        routes.post(
                        "/api/v1/topics/{topic}/groups/{group}/commit",
                        RequiredPermissions.onTopic(Operation.READ).and(RequiredPermissions.onGroup(Operation.READ)),
                        "Acknowledges the events of a group's stream")
                .application()
                .description(
                        "Commits an event and all earlier events of its stream, also after the stream has ended. Committed"
                                + " offsets never move back, so requests can be repeated or overtake each other.")
                .requestExample("{\"id\":\"" + EXAMPLE_ID + "\"}")
                .responseExample("{\"offsets\":{\"0\":42,\"1\":7}}")
                .via(local -> forwarded.byOwner("stream-commit", this::coordinator, TIMEOUT_MS, local))
                .handle(CommitEvent.class, GroupOffsets.class, this::commit);
    }

    /** Rejects the request if a coordinator may be too old to serve it. */
    void requireSupport() {
        ApplicationApiLevel.require(cluster, "Streams with a group");
    }

    private Future<Integer> coordinator(ApiRequest request) {
        requireSupport();
        return coordinators
                .ofGroup(request.pathParameter("group"))
                .map(outcome -> Problems.valueOf(outcome).nodeId());
    }

    /**
     * Returns the {@link GroupOffsets} of all partitions. Missing ones are committed first, so that no later member starts
     * after unacknowledged records.
     *
     * @param fromLatest applies only if the group has no offset in the topic, and therefore not to added partitions
     */
    Future<ApiReply> start(String groupId, TopicRegistration topic, boolean fromLatest) {
        return start.handle(new ApiRequest(
                HttpMethod.POST,
                START,
                Map.of("group", groupId, "topic", topic.name()),
                Map.of(),
                Map.of(),
                ApiJson.write(new StartRequest(topic.id().toString(), fromLatest))));
    }

    private Future<ApiReply> initialize(ApiRequest request) {
        String groupId = request.pathParameter("group");
        StartRequest body = request.bodyAs(StartRequest.class);
        TopicRegistration topic = TopicId.parse(body.topicId())
                .flatMap(cluster.image()::topic)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.TOPIC_NOT_FOUND, "Topic '" + request.pathParameter("topic") + "' was deleted."));
        return fetch(groupId, topic)
                .compose(committed -> {
                    OffsetQuery query = body.fromLatest() && committed.isEmpty()
                            ? new OffsetQuery.Latest(FetchIsolation.LAST_STABLE_OFFSET)
                            : new OffsetQuery.Earliest();
                    List<Integer> missing = IntStream.range(
                                    0, topic.partitions().size())
                            .filter(partition -> !committed.containsKey(partition))
                            .boxed()
                            .toList();
                    return find(topic, missing, query)
                            .compose(found -> store(groupId, topic, found, SkipRecords.Cause.STREAM_START));
                })
                .map(ApiReply::ok);
    }

    private Future<GroupOffsets> commit(ApiRequest request, CommitEvent body) {
        String groupId = request.pathParameter("group");
        EventId id = EventId.parse("The field 'id'", body.id());
        // The broker that received the request has authorized it.
        TopicRegistration topic =
                VisibleTopics.require(cluster, request.pathParameter("topic"), CallerPermissions.INTERNAL);
        if (!id.topicId().equals(topic.id())) {
            throw conflict("The event is from another topic, or topic '" + topic.name() + "' was recreated since.");
        }
        return fetch(groupId, topic).compose(committed -> {
            if (!committed.keySet().containsAll(id.positions().keySet())) {
                throw conflict("Group '" + groupId + "' has not streamed these partitions of topic '" + topic.name()
                        + "'. Open the stream with the group parameter.");
            }
            Map<Integer, Long> advanced = new TreeMap<>(id.positions());
            advanced.entrySet()
                    .removeIf(position -> position.getValue() <= committed.getOrDefault(position.getKey(), 0L));
            return find(topic, advanced.keySet(), new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK))
                    .compose(ends -> {
                        advanced.forEach((partition, offset) -> {
                            if (offset > ends.getOrDefault(partition, 0L)) {
                                throw conflict("Offset " + offset + " is beyond the end of " + topic.name() + "-"
                                        + partition + ".");
                            }
                        });
                        return store(groupId, topic, advanced, SkipRecords.Cause.STREAM_COMMIT);
                    });
        });
    }

    private static RequestRejectedException conflict(String cause) {
        return new RequestRejectedException(ProblemCode.ILLEGAL_STATE, cause + " Nothing was committed.");
    }

    private Future<Map<Integer, Long>> fetch(String groupId, TopicRegistration topic) {
        List<TopicPartition> partitions = topic.partitions().stream()
                .map(each -> new TopicPartition(topic.name(), each.partition()))
                .toList();
        return groups.submit(groupId, new OffsetFetch(groupId, Optional.empty(), -1, false, Optional.of(partitions)))
                .map(outcome -> {
                    Map<Integer, Long> committed = new TreeMap<>();
                    for (OffsetFetch.FetchedOffset each :
                            Problems.valueOf(outcome).offsets()) {
                        Problems.throwIfPresent(each.error());
                        if (each.offset() >= 0) {
                            committed.put(each.partition().partition(), each.offset());
                        }
                    }
                    return committed;
                });
    }

    private Future<Map<Integer, Long>> find(
            TopicRegistration topic, Collection<Integer> partitions, OffsetQuery query) {
        Map<Integer, Long> found = new ConcurrentHashMap<>();
        return forEach(
                        partitions,
                        partition -> offsets.find(new PartitionRef(topic.id(), topic.name(), partition, -1), query)
                                .map(outcome -> found.put(partition, Problems.valueOf(outcome))))
                .map(found);
    }

    private Future<GroupOffsets> store(
            String groupId, TopicRegistration topic, Map<Integer, Long> positions, SkipRecords.Cause cause) {
        return forEach(
                        positions.entrySet(),
                        position -> groups.submit(
                                        groupId,
                                        new SkipRecords(
                                                groupId,
                                                topic.id(),
                                                new TopicPartition(topic.name(), position.getKey()),
                                                position.getValue(),
                                                cause))
                                .map(Problems::valueOf))
                .compose(stored -> fetch(groupId, topic))
                .map(GroupOffsets::of);
    }

    private static <T> Future<Void> forEach(Collection<T> partitions, Function<T, Future<?>> action) {
        return AsyncLoop.inBatches(List.copyOf(partitions), MAX_CONCURRENT_PARTITIONS, action);
    }
}
