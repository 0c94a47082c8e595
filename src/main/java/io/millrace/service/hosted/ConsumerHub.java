package io.millrace.service.hosted;

import io.millrace.common.Clock;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicPartition;
import io.millrace.common.memory.HeapAccount;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.service.Permissions;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hosts the consumers of all types on this broker: creates them, looks them up, sends their heartbeats and closes idle ones.
 *
 * <p>Owned by one event-loop context, which callers enter through {@link #run}. Invariant: the number of consumers never exceeds the
 * configured maximum.
 */
public final class ConsumerHub {
    private static final Logger log = LoggerFactory.getLogger(ConsumerHub.class);
    private static final int MAX_NAME_CHARS = 200;
    private static final long CHECK_MS = 500;
    private static final long STREAM_IDLE_TIMEOUT_MS = 45_000;
    private static final int SNAPSHOT_LOAD_ATTEMPTS = 20;
    private static final long SNAPSHOT_LOAD_BACKOFF_MS = 2_000;
    /** Snapshots kept per allowed local consumer, because a broker keeps those of the whole cluster. */
    private static final int SNAPSHOTS_PER_CONSUMER = 10;
    /** What a snapshot has besides the name of each topic, and of each manually assigned partition. */
    private static final int TOPIC_JSON_BYTES = 3;

    private static final int PARTITION_JSON_BYTES = 28;
    private static final Set<Reason> COORDINATOR_ERRORS =
            EnumSet.of(Reason.NOT_COORDINATOR, Reason.COORDINATOR_NOT_AVAILABLE, Reason.COORDINATOR_LOAD_IN_PROGRESS);

    private final Vertx vertx;
    private final Context context;
    private final Clock clock;
    private final RandomGenerator random;
    private final SnapshotExchange brokers;
    private final HeapAccount heap;
    private final List<ConsumerType> types;
    private final int maxConsumers;
    private final long idleTimeoutMs;
    private final ConsumerSnapshots snapshots;
    private final Map<Key, HostedConsumer> consumers = new HashMap<>();

    private record Key(String groupId, String name) {
        static Key of(HostedConsumer consumer) {
            return new Key(consumer.identity.groupId(), consumer.name());
        }
    }

    /** Creates a hub with its own context. */
    public ConsumerHub(
            Vertx vertx,
            Clock clock,
            RandomGenerator random,
            SnapshotExchange brokers,
            HeapAccount heap,
            List<? extends ConsumerType> types,
            int maxConsumers,
            long idleTimeoutMs) {
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.clock = clock;
        this.random = random;
        this.brokers = brokers;
        this.heap = heap;
        this.types = List.copyOf(types);
        this.maxConsumers = maxConsumers;
        this.idleTimeoutMs = idleTimeoutMs;
        this.snapshots = new ConsumerSnapshots(
                brokers,
                randomId(),
                SNAPSHOTS_PER_CONSUMER * Math.max(1, maxConsumers),
                heap,
                (groupId, name) -> consumers.containsKey(new Key(groupId, name)));
    }

    private String randomId() {
        return new UUID(random.nextLong(), random.nextLong()).toString();
    }

    /** Starts the periodic consumer heartbeats. */
    public void start() {
        context.runOnContext(ignored -> {
            vertx.setPeriodic(CHECK_MS, tick -> check());
            loadSnapshots(SNAPSHOT_LOAD_ATTEMPTS);
        });
    }

    /** Loads the consumer snapshots of the other brokers before they restart too. */
    private void loadSnapshots(int attempts) {
        List<Future<SnapshotExchange.Chunk>> chunks = IntStream.range(0, ConsumerSnapshots.CHUNKS)
                .mapToObj(brokers::chunk)
                .toList();
        Future.all(chunks)
                .onComplete(done -> context.runOnContext(back -> {
                    boolean complete = done.succeeded();
                    for (Future<SnapshotExchange.Chunk> chunk : chunks) {
                        if (chunk.succeeded()) {
                            chunk.result().snapshots().forEach(snapshots::storeIfNewer);
                            complete &= chunk.result().complete();
                        }
                    }
                    if (!complete && attempts > 1) {
                        vertx.setTimer(SNAPSHOT_LOAD_BACKOFF_MS, again -> loadSnapshots(attempts - 1));
                    }
                }));
    }

    /** Runs an operation on the hub's context. A consumer that it names is first looked for on all brokers, if it is unknown here. */
    public <T> Future<T> run(String groupId, String name, Supplier<Future<T>> operation) {
        Promise<T> result = Promise.promise();
        Runnable invoke =
                () -> Future.succeededFuture().compose(ready -> operation.get()).onComplete(result);
        context.runOnContext(ignored -> {
            if (name.isEmpty()
                    || consumers.containsKey(new Key(groupId, name))
                    || snapshot(groupId, name).isPresent()) {
                invoke.run();
                return;
            }
            snapshots
                    .search(groupId, name)
                    .onComplete(found -> context.runOnContext(back -> {
                        if (found.succeeded()) {
                            found.result().ifPresent(snapshots::storeIfNewer);
                        }
                        invoke.run();
                    }));
        });
        return result.future();
    }

    public Optional<JsonObject> snapshot(String groupId, String name) {
        return snapshots.find(groupId, name);
    }

    public List<JsonObject> snapshotChunk(int index) {
        return snapshots.part(index);
    }

    /** Takes a broadcast snapshot. A consumer that has moved to another broker is discarded, so that its stale positions are never used. */
    public void onSnapshot(JsonObject snapshot) {
        if (snapshots.receive(snapshot)) {
            consumers.remove(new Key(snapshot.getString("group"), snapshot.getString("name")));
        }
    }

    /** Creates a consumer of the type that the config selects. */
    public HostedConsumer create(String groupId, JsonObject config, Permissions caller, boolean forStream) {
        requireHeap(groupId, config.encode().length(), "create a consumer");
        String memberId = randomId();
        String name = forStream
                ? ClientIdentity.nameOfStream(memberId)
                : Objects.toString(config.getValue("name"), "consumer-" + randomId());
        HostedConsumer consumer =
                typeOf(config).create(new HostedConsumer.Identity(groupId, name, memberId, config, caller));
        if (name.isEmpty() || name.length() > MAX_NAME_CHARS) {
            throw new ConsumerException(
                    Reason.INVALID_CONSUMER_CONFIG, "name must be 1 to " + MAX_NAME_CHARS + " characters long.");
        }
        if (consumers.containsKey(Key.of(consumer))) {
            throw new ConsumerException(
                    Reason.CONSUMER_EXISTS,
                    "Consumer '" + name + "' already exists in group '" + groupId
                            + "'. Use the existing consumer, or delete it first.");
        }
        return add(consumer);
    }

    private ConsumerType typeOf(JsonObject config) {
        String name = config.getValue("type") instanceof String type ? type : ConsumerType.DEFAULT;
        return types.stream()
                .filter(type -> type.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new ConsumerException(
                        Reason.INVALID_CONSUMER_CONFIG,
                        "Unknown consumer type '" + name + "'. Valid values: "
                                + types.stream().map(ConsumerType::name).collect(Collectors.joining(", ")) + "."));
    }

    private HostedConsumer add(HostedConsumer consumer) {
        if (consumers.size() >= maxConsumers) {
            throw new ConsumerException(
                    Reason.TOO_MANY_CONSUMERS,
                    "This broker has reached the consumer limit, http.consumers.max (" + maxConsumers
                            + "). Delete unused consumers.");
        }
        consumer.lastUsedMs = clock.monotonicMs();
        consumers.put(Key.of(consumer), consumer);
        publish(consumer);
        return consumer;
    }

    private void requireHeap(String groupId, int jsonBytes, String action) {
        if (!snapshots.makeSpace(ConsumerSnapshots.heapBytes(groupId.length() + jsonBytes))) {
            throw new ConsumerException(Reason.OUT_OF_MEMORY, heap.reject(action));
        }
    }

    /** A request can complete after its consumer was deleted or has moved. */
    private void publish(HostedConsumer consumer) {
        if (consumer.equals(consumers.get(Key.of(consumer)))) {
            snapshots.write(consumer.snapshot());
        }
    }

    /** Returns a consumer, which acts for this caller from now on. */
    public HostedConsumer find(String groupId, String name, Permissions caller, boolean forStream) {
        HostedConsumer consumer = Optional.ofNullable(consumers.get(new Key(groupId, name)))
                .or(() -> snapshot(groupId, name).map(snapshot -> restore(groupId, name, snapshot, caller)))
                .orElseThrow(() -> new ConsumerException(
                        Reason.UNKNOWN_MEMBER_ID,
                        "Consumer '" + name + "' does not exist in group '" + groupId
                                + "'. It was never created, or was closed after being idle. Create it again."));
        consumer.lastUsedMs = clock.monotonicMs();
        consumer.caller = caller;
        consumer.ownedByStream = forStream;
        return consumer;
    }

    /** Restores a consumer from another broker, after this one became its group's coordinator. */
    private HostedConsumer restore(String groupId, String name, JsonObject snapshot, Permissions caller) {
        JsonObject config = snapshot.getJsonObject("settings");
        HostedConsumer consumer = typeOf(config)
                .create(new HostedConsumer.Identity(groupId, name, snapshot.getString("member"), config, caller));
        consumer.restore(
                snapshot.getJsonArray("topics").stream().map(String.class::cast).toList(), snapshot);
        add(consumer);
        log.info("Resumed consumer '{}' of group '{}' on this broker", name, groupId);
        return consumer;
    }

    /** As with Kafka's consumer, subscribing to nothing unsubscribes. */
    public Future<Void> subscribe(HostedConsumer consumer, List<String> topics, Optional<String> pattern) {
        if (topics.isEmpty() && pattern.isEmpty()) {
            return unsubscribe(consumer);
        }
        requireHeap(
                consumer.identity.groupId(),
                pattern.orElse("").length()
                        + topics.stream()
                                .mapToInt(topic -> topic.length() + TOPIC_JSON_BYTES)
                                .sum(),
                "subscribe a consumer");
        topics.forEach(consumer::requireRead);
        Future<Void> subscribed = consumer.subscribe(topics, pattern);
        consumer.subscriber = consumer.caller.caller().principal();
        publish(consumer);
        return subscribed;
    }

    /** Assigns partitions without group management, whether or not they exist yet. */
    public Future<Void> assign(OffsetConsumer consumer, List<TopicPartition> partitions) {
        requireHeap(
                consumer.identity.groupId(),
                partitions.stream()
                        .mapToInt(each -> each.topic().length() + PARTITION_JSON_BYTES)
                        .sum(),
                "assign partitions to a consumer");
        partitions.forEach(each -> consumer.requireRead(each.topic()));
        Future<Void> assigned = consumer.assign(Set.copyOf(partitions));
        consumer.subscriber = consumer.caller.caller().principal();
        return assigned.onSuccess(done -> publish(consumer));
    }

    public Future<Void> unsubscribe(HostedConsumer consumer) {
        consumer.confirmResponse();
        return consumer.unsubscribe().onSuccess(done -> publish(consumer));
    }

    /** Closes a consumer, which leaves its group. */
    public Future<Void> remove(HostedConsumer consumer) {
        consumer.confirmResponse();
        return drop(consumer);
    }

    /** The client of an idle consumer may have failed before it processed the last response. */
    private Future<Void> drop(HostedConsumer consumer) {
        consumers.remove(Key.of(consumer), consumer);
        snapshots.forget(consumer.identity.groupId(), consumer.name());
        consumer.closed = true;
        return consumer.unsubscribe();
    }

    private void check() {
        long nowMs = clock.monotonicMs();
        for (HostedConsumer consumer : List.copyOf(consumers.values())) {
            // A stream's broker can fail without notice, and other members are waiting for its partitions.
            long timeoutMs = consumer.ownedByStream ? Math.min(STREAM_IDLE_TIMEOUT_MS, idleTimeoutMs) : idleTimeoutMs;
            boolean idle = !consumer.polls.isPolling() && nowMs - consumer.lastUsedMs > timeoutMs;
            if (idle) {
                log.info("Closed idle consumer '{}' of group '{}'", consumer.name(), consumer.identity.groupId());
            }
            (idle ? drop(consumer) : consumer.maintain(nowMs))
                    .onFailure(failure -> onHeartbeatFailure(consumer, failure));
            if (consumer.isSnapshotStale()) {
                publish(consumer);
            }
        }
    }

    /** When the coordinator moves, the group's consumers move with it and are restored there. */
    private void onHeartbeatFailure(HostedConsumer consumer, Throwable failure) {
        log.info(
                "Consumer '{}' of group '{}' failed to communicate with the group coordinator: {}",
                consumer.name(),
                consumer.identity.groupId(),
                failure.getMessage());
        if (failure instanceof ConsumerException failed
                && COORDINATOR_ERRORS.contains(failed.error().reason())) {
            consumers.remove(Key.of(consumer), consumer);
        }
    }
}
