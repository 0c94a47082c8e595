package io.millrace.http.stream;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.http.ApiRequest;
import io.millrace.http.AsyncLoop;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.QueryParameters;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RequiredPermissions;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.json.Doc;
import io.millrace.http.spec.Param;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.service.PartitionRef;
import io.millrace.security.access.Operation;
import io.millrace.service.consume.ConsumeService;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The committed offsets of the groups that streams consume for. Requests run on the group coordinator.
 * Thread-safe because it has no mutable state.
 */
public final class StreamOffsets {
    static final String EXAMPLE_ID = "Uq3ZfVn0Qx2mC9aT1bLw7g.0:42,1:7";
    static final Param TAKE_OVER = Param.flag(
            "take_over", "Whether to continue from offsets that were not committed by a stream, and to move them");

    private static final BrokerCall<StartRequest, GroupOffsets> START = BrokerCall.of(
                    "stream-start", StartRequest.class, GroupOffsets.class)
            .inPath("group", "topic")
            .inQuery("take_over");
    private static final int TIMEOUT_MS = 30_000;
    private static final int MAX_CONCURRENT_PARTITIONS = 64;

    private final StreamConnections streams;
    private final ConsumeService consume;
    private final CoordinatorLookup coordinators;
    private final ForwardedRequests forwarded;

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

    record StartRequest(
            String group,
            String topic,
            String topicId,
            boolean fromLatest,
            @Nullable Boolean takeOver) {}

    /** Admits one stream to its group. */
    @FunctionalInterface
    interface Admission {
        /** Calls {@link ConsumeService#start} on the coordinator. */
        Future<Map<Integer, Long>> start(TopicRegistration topic, boolean fromLatest);
    }

    public StreamOffsets(StreamConnections streams, CoordinatorLookup coordinators, ForwardedRequests forwarded) {
        this.streams = streams;
        this.consume = streams.consume();
        this.coordinators = coordinators;
        this.forwarded = forwarded;
        forwarded.register(START, (request, caller) -> startHere(request));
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
                .via(local -> forwarded.byOwner(
                        "stream-commit", request -> coordinator(request.pathParameter("group")), TIMEOUT_MS, local))
                .handle(CommitEvent.class, GroupOffsets.class, this::commit);
    }

    private Future<Integer> coordinator(String groupId) {
        return coordinators
                .ofGroup(groupId)
                .map(outcome -> Problems.valueOf(outcome).nodeId());
    }

    Admission admission(String groupId, MultiMap query) {
        boolean takeOver = new QueryParameters(query::get).flag(TAKE_OVER.name());
        return (topic, fromLatest) -> start(groupId, topic, fromLatest, takeOver);
    }

    private Future<Map<Integer, Long>> start(
            String groupId, TopicRegistration topic, boolean fromLatest, boolean takeOver) {
        StartRequest request =
                new StartRequest(groupId, topic.name(), topic.id().toString(), fromLatest, takeOver ? true : null);
        return StreamConnections.onCallersContext(
                streams.vertx(),
                coordinator(groupId)
                        .compose(node -> forwarded.call(node, START, request, TIMEOUT_MS))
                        .map(GroupOffsets::byPartition));
    }

    private Future<GroupOffsets> startHere(StartRequest request) {
        TopicRegistration topic = TopicId.parse(request.topicId())
                .flatMap(consume.cluster().image()::topic)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.TOPIC_NOT_FOUND, "Topic '" + request.topic() + "' was deleted."));
        return consume.start(request.group(), topic, request.fromLatest(), Boolean.TRUE.equals(request.takeOver()))
                .map(Problems::valueOf)
                .map(GroupOffsets::of);
    }

    private Future<GroupOffsets> commit(ApiRequest request, CommitEvent body) {
        String groupId = request.pathParameter("group");
        EventId id = EventId.parse("The field 'id'", body.id());
        TopicRegistration topic =
                Problems.valueOf(consume.admit(request.permissions(), request.pathParameter("topic"), groupId));
        if (!id.topicId().equals(topic.id())) {
            throw conflict("The event is from another topic, or topic '" + topic.name() + "' was recreated since.");
        }
        return streams.checkpoints()
                .resolve(topic.id(), id.positions())
                .compose(positions -> consume.commit(groupId, topic, positions))
                .map(Problems::valueOf)
                .map(GroupOffsets::of);
    }

    private static RequestRejectedException conflict(String cause) {
        return new RequestRejectedException(ProblemCode.ILLEGAL_STATE, cause + " Nothing was committed.");
    }

    /** Looks up an offset in each of the partitions, a limited number at a time. */
    public static Future<Map<Integer, Long>> findEach(
            TopicRegistration topic,
            Collection<Integer> partitions,
            Function<PartitionRef, Future<Outcome<Long>>> lookup) {
        Map<Integer, Long> found = new ConcurrentHashMap<>();
        return AsyncLoop.inBatches(
                        List.copyOf(partitions),
                        MAX_CONCURRENT_PARTITIONS,
                        partition -> lookup.apply(new PartitionRef(topic.id(), topic.name(), partition, -1))
                                .map(outcome -> found.put(partition, Problems.valueOf(outcome))))
                .map(found);
    }
}
