package io.millrace.feature.queues.service;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.group.ShareConfig;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.coordinator.ShareCommand;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.feature.queues.request.SessionlessShareRequest;
import io.millrace.feature.queues.request.ShareFetchParams;
import io.millrace.feature.queues.routing.RoutedShares;
import io.millrace.feature.queues.routing.RoutedShares.Visited;
import io.millrace.feature.queues.state.ShareStateStore;
import io.millrace.metadata.ClusterView;
import io.millrace.service.Permissions;
import io.millrace.service.hosted.ConsumerException;
import io.millrace.service.hosted.Deadline;
import io.millrace.service.hosted.HostedConsumer;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The share consumer instance of an HTTP client. Owned by the hub's context. */
public final class ShareConsumer extends HostedConsumer {
    public static final String TYPE = "share";

    private static final Logger log = LoggerFactory.getLogger(ShareConsumer.class);

    /**
     * The fetch wait with several leaders. It is short because records from one leader wait for the others to respond.
     */
    private static final long MULTI_LEADER_WAIT_MS = 100;

    /** How long a subscription waits for its assignment and start offsets. A new group gets them within a second. */
    private static final long START_TIMEOUT_MS = 15_000;

    private final Dependencies dependencies;
    private final String groupId;
    private final int maxRecords;
    private final ShareMembership membership;
    private final RoutedShares shares;
    private final AcquiredRecords.Converter converter;
    /** The loads that give the group a start offset in each partition. A heartbeat repeats one that has failed. */
    private final Map<PartitionId, Future<Outcome<Long>>> begun = new HashMap<>();

    /**
     * The error for the next poll, if the last one returned some records and released unreadable ones. Those could
     * otherwise reach their delivery limit unnoticed.
     */
    private Optional<RuntimeException> deferredError = Optional.empty();

    /** The last caller to poll, with whose permissions records are decoded. */
    private Permissions lastReader;

    private long nextHeartbeatMs;

    /**
     * What all share consumers of a broker use.
     *
     * @param configs the effective config of a group
     * @param deadlines creates a deadline from a timeout in milliseconds
     */
    public record Dependencies(
            GroupService groups,
            ClusterView cluster,
            RoutedShares shares,
            ShareStateStore states,
            Function<String, ShareConfig> configs,
            LongFunction<Deadline> deadlines) {}

    /** Creates a consumer. Its converter is built from a test for the topics whose schemas it may use */
    public ShareConsumer(
            Identity identity,
            PollSettings settings,
            int maxRecords,
            Dependencies dependencies,
            Function<Predicate<String>, AcquiredRecords.Converter> converters) {
        super(identity, settings);
        this.dependencies = dependencies;
        this.groupId = identity.groupId();
        this.maxRecords = maxRecords;
        this.membership = new ShareMembership(
                dependencies.groups(), dependencies.cluster(), groupId, identity.memberId(), name());
        this.shares = dependencies.shares();
        this.lastReader = caller;
        this.converter = converters.apply(topic -> lastReader.canSeeTopic(topic));
    }

    /** Acquired records are not in a snapshot, because the leaders track them by member. */
    @Override
    protected void save(JsonObject snapshot) {
        snapshot.put("type", TYPE);
    }

    @Override
    protected void restore(List<String> topics, JsonObject snapshot) {
        membership.subscribe(topics);
    }

    @Override
    protected List<String> topics() {
        return membership.topics();
    }

    @Override
    protected List<TopicPartition> assignment() {
        return membership.assignment().stream()
                .map(each -> new TopicPartition(membership.topic(each), each.partition()))
                .toList();
    }

    /** Waits for the first assignment and its start offsets, so that the group receives all records produced from now on. */
    @Override
    protected Future<Void> subscribe(List<String> topics, Optional<String> pattern) {
        if (pattern.isPresent()) {
            throw new ConsumerException(
                    Reason.INVALID_REQUEST,
                    "Share consumers do not support pattern subscriptions. Subscribe to topics by name.");
        }
        membership.subscribe(topics);
        return awaitStart(dependencies.deadlines().apply(START_TIMEOUT_MS));
    }

    private Future<Void> awaitStart(Deadline deadline) {
        return heartbeat().compose(sent -> hasStarted()).compose(started -> {
            if (started || closed) {
                return Future.succeededFuture();
            }
            if (deadline.remainingMs() <= 0) {
                throw new ConsumerException(
                        Reason.NOT_READY,
                        "Share group '" + groupId
                                + "' has no start offset in some partitions yet, because a leader or coordinator is unavailable."
                                + " It can miss records until then. Repeat the subscription.");
            }
            return deadline.pause().compose(paused -> awaitStart(deadline));
        });
    }

    /** Returns whether the group gets all later records. A partition that is offline may have its start offset from earlier. */
    private Future<Boolean> hasStarted() {
        if (membership.awaitsAssignment()) {
            return Future.succeededFuture(false);
        }
        if (dependencies.configs().apply(groupId).resetsToEarliest()) {
            return Future.succeededFuture(true);
        }
        return Future.all(begun.entrySet().stream()
                        .filter(load -> hasFailed(load.getValue()))
                        .map(load -> hasStartOffset(load.getKey()))
                        .toList())
                .map(all -> !all.list().contains(false));
    }

    private static boolean hasFailed(Future<Outcome<Long>> load) {
        return load.failed() || load.result() instanceof Outcome.Refused<Long>;
    }

    private Future<Boolean> hasStartOffset(PartitionId place) {
        ShareKey key = new ShareKey(groupId, place.topicId(), place.partition());
        return dependencies
                .states()
                .send(new ShareCommand.Read(key, ShareCommand.ANY_EPOCH))
                .map(stored -> stored.fold(state -> state.startOffset() != ShareState.UNSET, error -> false));
    }

    @Override
    protected Future<Void> maintain(long nowMs) {
        if (!polls.isPolling()
                && nowMs - lastUsedMs > dependencies.configs().apply(groupId).sessionTimeoutMs()) {
            return suspend();
        }
        if (topics().isEmpty() || nowMs < nextHeartbeatMs) {
            return Future.succeededFuture();
        }
        nextHeartbeatMs = nowMs + membership.intervalMs();
        return heartbeat();
    }

    /** The records remain acquired by this consumer until they are acknowledged or their locks expire. */
    @Override
    public Future<AcquiredRecords> poll(String requestId, int maxBytes, Deadline deadline) {
        if (topics().isEmpty()) {
            throw new ConsumerException(
                    Reason.NOT_SUBSCRIBED, "Consumer '" + name() + "' is not subscribed to any topics.");
        }
        Permissions reader = caller;
        return pollAuthorized(
                topics(),
                requestId,
                deadline,
                () -> {
                    lastReader = reader;
                    return pollOn(reader, maxBytes, deadline);
                },
                found -> {
                    Map<PartitionId, List<Acknowledgement>> handedOver = found.undeliveredAcks();
                    return () -> release(handedOver);
                });
    }

    private void release(Map<PartitionId, List<Acknowledgement>> handedOver) {
        if (!handedOver.isEmpty()) {
            log.debug(
                    "Released the records that were not delivered to share consumer '{}' of group '{}'",
                    name(),
                    groupId);
            fetch(List.of(), handedOver, ShareFetchParams.NOTHING);
        }
    }

    /** Partitions that the client may not read are left to other members. */
    private Future<AcquiredRecords> pollOn(Permissions reader, int maxBytes, Deadline clock) {
        if (deferredError.isPresent()) {
            RuntimeException error = deferredError.get();
            deferredError = Optional.empty();
            return Future.failedFuture(error);
        }
        List<PartitionId> places = membership.assignment().stream()
                .filter(place -> reader.mayRead(membership.topic(place)))
                .toList();
        if (places.isEmpty()) {
            return clock.remainingMs() <= 0 || closed
                    ? converter.convert(List.of(), membership::topic, maxBytes)
                    : clock.pause()
                            .compose(later -> membership.heartbeat())
                            .compose(sent -> pollOn(reader, maxBytes, clock));
        }
        long beganMs = clock.remainingMs();
        long waitMs = shares.leaderCount(places) > 1
                ? Math.min(MULTI_LEADER_WAIT_MS, clock.fetchWaitMs())
                : clock.fetchWaitMs();
        ShareFetchParams params = RoutedShares.fetchParams((int) waitMs, maxBytes, maxRecords);
        Future<Visited> fetched = fetch(places, Map.of(), params);
        return fetched.compose(visited -> converter.convert(visited.partitions(), membership::topic, maxBytes))
                .compose(found -> {
                    Visited visited = fetched.result();
                    boolean over = found.count() > 0 || clock.remainingMs() <= 0 || closed;
                    Future<?> acknowledged = found.autoAcknowledgements().isEmpty()
                            ? Future.succeededFuture()
                            : fetch(List.of(), found.autoAcknowledgements(), ShareFetchParams.NOTHING);
                    return acknowledged.compose(done -> {
                        if (found.count() == 0 && found.unreadable().isPresent()) {
                            return Future.failedFuture(found.unreadable().get());
                        }
                        if (over && found.count() == 0) {
                            visited.acknowledged().values().stream()
                                    .flatMap(Optional::stream)
                                    .filter(error -> error.reason() == Reason.THROTTLED)
                                    .findFirst()
                                    .ifPresent(error -> {
                                        throw new ConsumerException(error);
                                    });
                        }
                        if (over) {
                            deferredError = found.unreadable();
                            return Future.succeededFuture(found);
                        }
                        boolean waited = beganMs - clock.remainingMs()
                                >= waitMs / 2; // Otherwise a partition is temporarily unreadable.
                        return (waited ? Future.<Void>succeededFuture() : clock.pause())
                                .compose(later -> pollOn(reader, maxBytes, clock));
                    });
                });
    }

    private Future<Visited> fetch(
            List<PartitionId> places,
            Map<PartitionId, List<Acknowledgement>> acknowledgements,
            ShareFetchParams params) {
        return shares.shareFetch(
                new SessionlessShareRequest(groupId, identity.memberId(), name() + "@http", places, acknowledgements),
                params);
    }

    /** Applies the client's acknowledgements. Fails with a message for each partition where that was not possible. */
    public Future<Integer> acknowledge(List<RangeAcknowledgement> ranges) {
        Map<PartitionId, List<Acknowledgement>> acknowledgements =
                RangeAcknowledgement.validate(ranges, this::readable);
        return fetch(List.of(), acknowledgements, ShareFetchParams.NOTHING).map(visited -> {
            List<String> errors = new ArrayList<>();
            visited.acknowledged()
                    .forEach((place, refusal) -> refusal.map(OperationError::message)
                            .ifPresent(
                                    why -> errors.add(membership.topic(place) + "-" + place.partition() + ": " + why)));
            if (!errors.isEmpty()) {
                boolean some = errors.size() < acknowledgements.size();
                throw new ConsumerException(
                        Reason.ILLEGAL_STATE,
                        String.join(" ", errors)
                                + (some ? " The acknowledgements for the other partitions were applied." : ""));
            }
            return visited.lockMs();
        });
    }

    private PartitionId readable(TopicPartition partition) {
        requireRead(partition.topic()); // First, so that the error does not reveal whether the topic exists.
        return dependencies
                .cluster()
                .image()
                .topic(partition.topic())
                .map(topic -> new PartitionId(topic.id(), partition.partition()))
                .orElseThrow(() -> new ConsumerException(
                        Reason.UNKNOWN_TOPIC_OR_PARTITION, "Topic '" + partition.topic() + "' does not exist."));
    }

    /** Sends a heartbeat, and initializes the start offsets of newly assigned partitions. */
    private Future<Void> heartbeat() {
        return membership.heartbeat().compose(sent -> beginInNew());
    }

    /**
     * A group's start offset is set by its first fetch from a partition, so this fetches without waiting for a poll.
     */
    private Future<Void> beginInNew() {
        List<PartitionId> places = membership.assignment();
        begun.keySet().retainAll(new HashSet<>(places));
        begun.values().removeIf(ShareConsumer::hasFailed);
        // A subscription also waits for the loads that a periodic heartbeat has started.
        List<Future<Outcome<Long>>> loads = places.stream()
                .map(place -> begun.computeIfAbsent(place, _ -> shares.load(groupId, place)))
                .toList();
        return Future.join(loads).transform(done -> Future.succeededFuture());
    }

    /**
     * Gives up the partitions of an idle client, which may be gone, until it returns. Acquired records stay locked for
     * the usual time.
     */
    private Future<Void> suspend() {
        begun.clear();
        return membership.joined() ? membership.leave() : Future.succeededFuture();
    }

    @Override
    protected Future<Void> unsubscribe() {
        shares.leave(groupId, identity.memberId(), membership.assignment());
        return membership.leave().eventually(() -> {
            membership.subscribe(List.of());
            return Future.succeededFuture();
        });
    }
}
