package io.millrace.feature.queues.http.share;

import io.millrace.coordinator.group.service.GroupService;
import io.millrace.feature.queues.http.share.AcknowledgementParser.AcknowledgeRequest;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.HttpMemory;
import io.millrace.http.MediaTypes;
import io.millrace.http.PollDeadline;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RequiredPermissions;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.consumers.ConsumerMessages.Subscribe;
import io.millrace.http.consumers.ConsumerMessages.Subscription;
import io.millrace.http.consumers.ConsumerResource;
import io.millrace.http.consumers.ConsumerType;
import io.millrace.http.consumers.SnapshotStore;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.http.json.Doc;
import io.millrace.http.proxy.ReadOptionsParser;
import io.millrace.metadata.ClusterView;
import io.millrace.security.access.Operation;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.function.ToIntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hosts the HTTP share consumers on this broker and handles their requests. Owned by the context of the main consumer
 * hub, which limits their number.
 */
public final class ShareHub implements ConsumerType {
    /** The consumer type that clients specify. */
    static final String TYPE = "share";

    private static final Logger log = LoggerFactory.getLogger(ShareHub.class);
    /** How long a subscription waits for its assignment. A new group gets one within a second. */
    private static final long ASSIGNMENT_TIMEOUT_MS = 5_000;

    private final GroupService groups;
    private final ClusterView cluster;
    private final RoutedShares shares;
    private final PayloadCodec codec;
    private final HttpMemory memory;
    private final ToIntFunction<String> sessionMs;
    private final LongFunction<PollDeadline> clocks;
    private final SnapshotStore snapshots;
    private final Map<Key, ShareConsumer> consumers = new HashMap<>();

    private record Key(String groupId, String name) {}

    record AcknowledgeResult(
            @Doc("The duration of an acquisition lock") int lockMs) {}

    /**
     * Creates an empty hub.
     *
     * @param sessionMs how long a consumer may be idle before its partitions are reassigned
     * @param clocks creates the clock for a poll with the given timeout in milliseconds
     */
    public ShareHub(
            GroupService groups,
            ClusterView cluster,
            RoutedShares shares,
            PayloadCodec codec,
            HttpMemory memory,
            ToIntFunction<String> sessionMs,
            LongFunction<PollDeadline> clocks,
            SnapshotStore snapshots) {
        this.groups = groups;
        this.cluster = cluster;
        this.shares = shares;
        this.codec = codec;
        this.memory = memory;
        this.sessionMs = sessionMs;
        this.clocks = clocks;
        this.snapshots = snapshots;
    }

    @Override
    public void addRoutes(RouteTable.Builder routes, ConsumerResource resource) {
        routes.post(
                        ConsumerResource.INSTANCE + "/acknowledgements",
                        RequiredPermissions.onGroup(Operation.READ),
                        "Accepts, releases, rejects or renews the records that a share consumer has acquired")
                .operationId("acknowledge")
                .accepts(AcknowledgeRequest.class)
                .produces(MediaTypes.KAFKA_V2)
                .returns(AcknowledgeResult.class)
                .handleRaw(
                        resource.onlyFor(
                                this,
                                "consumer-acknowledge",
                                this::acknowledge,
                                name -> "Consumer '" + name
                                        + "' commits offsets. Only consumers created with \"type\":\"share\" can acknowledge records."));
    }

    @Override
    public String name() {
        return TYPE;
    }

    @Override
    public int size() {
        return consumers.size();
    }

    @Override
    public boolean has(String groupId, String name) {
        return consumers.containsKey(new Key(groupId, name))
                || snapshots
                        .find(groupId, name)
                        .filter(note -> TYPE.equals(note.getString("type")))
                        .isPresent();
    }

    @Override
    public String create(String groupId, JsonObject settings, String memberId, long nowMs) {
        String name = ShareSettings.read(settings).name().orElse("consumer-" + memberId);
        ShareConsumer consumer = make(groupId, name, memberId, settings, nowMs);
        snapshots.write(consumer.snapshot());
        return name;
    }

    private ShareConsumer make(String groupId, String name, String memberId, JsonObject settings, long nowMs) {
        ShareMembership membership = new ShareMembership(groups, cluster, groupId, memberId, name);
        ShareConsumer consumer = new ShareConsumer(groupId, name, settings, membership, shares, codec, memory);
        consumer.lastUsedMs = nowMs;
        consumers.put(new Key(groupId, name), consumer);
        return consumer;
    }

    private ShareConsumer find(ApiRequest request, long nowMs) {
        String groupId = request.pathParameter("group");
        String name = request.pathParameter("name");
        ShareConsumer consumer = consumers.get(new Key(groupId, name));
        if (consumer == null) {
            consumer = snapshots
                    .find(groupId, name)
                    .map(note -> restore(groupId, name, note, nowMs))
                    .orElseThrow(() -> new RequestRejectedException(
                            ProblemCode.CONSUMER_NOT_FOUND,
                            "Consumer '" + name + "' does not exist in group '" + groupId + "'. Create it again."));
        }
        consumer.lastUsedMs = nowMs;
        return consumer;
    }

    /**
     * Restores a consumer from another broker. It is the same member, so the leaders still hold its acquired records.
     */
    private ShareConsumer restore(String groupId, String name, JsonObject note, long nowMs) {
        log.info("Resumed share consumer '{}' of group '{}' on this broker", name, groupId);
        ShareConsumer consumer = make(groupId, name, note.getString("member"), note.getJsonObject("settings"), nowMs);
        List<String> topics = new ArrayList<>();
        note.getJsonArray("topics").forEach(topic -> topics.add((String) topic));
        consumer.membership.subscribe(topics);
        snapshots.write(consumer.snapshot());
        return consumer;
    }

    @Override
    public Future<ApiReply> delete(ApiRequest request, long nowMs) {
        return remove(find(request, nowMs)).map(done -> ApiReply.noContent());
    }

    private Future<Void> remove(ShareConsumer consumer) {
        consumers.remove(new Key(consumer.groupId, consumer.name), consumer);
        snapshots.forget(consumer.groupId, consumer.name);
        return consumer.close();
    }

    @Override
    public void onMoved(String groupId, String name) {
        consumers.remove(new Key(groupId, name));
    }

    /** Share groups subscribe by topic name only. */
    @Override
    public Future<ApiReply> subscribe(ApiRequest request, long nowMs) {
        ShareConsumer consumer = find(request, nowMs);
        Subscribe body = request.bodyAs(Subscribe.class);
        List<String> topics = Objects.requireNonNullElse(body.topics(), List.of());
        if (body.topicPattern() != null) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "Share consumers do not support pattern subscriptions. Subscribe to topics by name.");
        }
        topics.forEach(topic -> request.permissions().require(RoutePermission.onTopic(Operation.READ, topic)));
        if (topics.isEmpty()) {
            return unsubscribe(request, nowMs);
        }
        consumer.subscribe(topics, request.permissions());
        snapshots.write(consumer.snapshot());
        return consumer.begin(clocks.apply(ASSIGNMENT_TIMEOUT_MS)).map(done -> ApiReply.noContent());
    }

    @Override
    public Future<ApiReply> unsubscribe(ApiRequest request, long nowMs) {
        ShareConsumer consumer = find(request, nowMs);
        return consumer.unsubscribe().map(done -> {
            snapshots.write(consumer.snapshot());
            return ApiReply.noContent();
        });
    }

    @Override
    public Future<ApiReply> subscription(ApiRequest request, long nowMs) {
        ShareMembership membership = find(request, nowMs).membership;
        Map<String, List<Integer>> byTopic = new HashMap<>();
        membership.assignment().stream()
                .filter(place -> request.permissions().canSeeTopic(membership.topic(place)))
                .forEach(place -> byTopic.computeIfAbsent(membership.topic(place), topic -> new ArrayList<>())
                        .add(place.partition()));
        return reply(Subscription.of(
                membership.topics().stream()
                        .filter(request.permissions()::canSeeTopic)
                        .toList(),
                byTopic));
    }

    /** Returns records with their delivery counts. The client must acknowledge them. */
    @Override
    public Future<ApiReply> records(ApiRequest request, long nowMs) {
        ShareConsumer consumer = find(request, nowMs);
        int maxBytes = ReadOptionsParser.maxBytes(request);
        long timeoutMs = ReadOptionsParser.waitMs(request, "timeout", consumer.settings.requestTimeoutMs());
        return consumer.poll(
                        request.header(ApiRequest.REQUEST_ID_HEADER),
                        request.permissions(),
                        maxBytes,
                        clocks.apply(timeoutMs))
                .map(found -> ApiReply.of(200, consumer.settings.format().mediaType(), found.end()));
    }

    @Override
    public Future<ApiReply> undelivered(ApiRequest request, long nowMs) {
        find(request, nowMs).undelivered(request.header(ApiRequest.REQUEST_ID_HEADER));
        return Future.succeededFuture(ApiReply.noContent());
    }

    private Future<ApiReply> acknowledge(ApiRequest request, long nowMs) {
        ShareConsumer consumer = find(request, nowMs);
        return consumer.acknowledge(
                        request.permissions(),
                        AcknowledgementParser.read(
                                request.bodyAs(AcknowledgeRequest.class), cluster, request.permissions()))
                .compose(lockMs -> reply(new AcknowledgeResult(lockMs)));
    }

    @Override
    public void check(long nowMs, long idleSinceMs) {
        for (ShareConsumer consumer : List.copyOf(consumers.values())) {
            if (!consumer.polling() && consumer.lastUsedMs < idleSinceMs) {
                log.info("Closed idle share consumer '{}' of group '{}'", consumer.name, consumer.groupId);
                remove(consumer).onFailure(failure -> gone(consumer, failure));
            } else if (!consumer.polling() && nowMs - consumer.lastUsedMs > sessionMs.applyAsInt(consumer.groupId)) {
                consumer.suspend().onFailure(failure -> gone(consumer, failure));
            } else if (consumer.subscribed() && nowMs >= consumer.nextHeartbeatMs) {
                consumer.nextHeartbeatMs = nowMs + consumer.membership.intervalMs();
                consumer.heartbeat().onFailure(failure -> gone(consumer, failure));
            }
        }
    }

    /** When the coordinator moves, the group's consumers move with it. */
    private void gone(ShareConsumer consumer, Throwable failure) {
        log.info(
                "Share consumer '{}' of group '{}' failed to communicate with the group coordinator: {}",
                consumer.name,
                consumer.groupId,
                failure.getMessage());
        if (failure instanceof RequestRejectedException refused
                && refused.problem().code() == ProblemCode.NO_COORDINATOR) {
            consumers.remove(new Key(consumer.groupId, consumer.name), consumer);
        }
    }

    private static Future<ApiReply> reply(Object body) {
        return Future.succeededFuture(ConsumerResource.reply(body));
    }

    @Override
    public Future<ApiReply> rejectOffsetRequest(ApiRequest request, long nowMs) {
        throw new RequestRejectedException(
                ProblemCode.ILLEGAL_STATE,
                "Consumer '" + request.pathParameter("name")
                        + "' is a share consumer and does not track offsets. Acknowledge its records with POST"
                        + " …/acknowledgements.");
    }
}
