package io.millrace.http.consumers;

import io.millrace.common.Clock;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.HttpMemory;
import io.millrace.http.PollDeadline;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.Gathered;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.RoutedReads;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hosts the HTTP consumers on this broker: creates them, looks them up, sends their heartbeats and closes idle ones.
 *
 * <p>Owned by one event-loop context, to which requests are dispatched from their own. Invariant: the number of
 * consumers never exceeds the configured maximum.
 */
public final class ConsumerHub {
    private static final Logger log = LoggerFactory.getLogger(ConsumerHub.class);
    private static final String DEFAULT_TYPE = "consumer";
    private static final long CHECK_MS = 500;
    private static final long STREAM_IDLE_TIMEOUT_MS = 45_000;
    private static final int SNAPSHOT_LOAD_ATTEMPTS = 20;
    private static final long SNAPSHOT_LOAD_BACKOFF_MS = 2_000;
    /** Snapshots kept per allowed local consumer, because a broker keeps those of the whole cluster. */
    private static final int SNAPSHOTS_PER_CONSUMER = 10;

    private final Vertx vertx;
    private final Context context;
    private final Clock clock;
    private final RandomGenerator random;
    private final GroupService groups;
    private final ClusterView cluster;
    private final RoutedReads reads;
    private final RoutedOffsets offsets;
    private final PayloadCodec codec;
    private final HttpMemory memory;
    private final int maxConsumers;
    private final long idleTimeoutMs;
    private final ConsumerSnapshots snapshots;
    private final Map<Key, Consumer> consumers = new HashMap<>();
    private final List<ConsumerType> otherTypes;

    private record Key(String groupId, String name) {}

    /** The hub's dependencies. Immutable. */
    public record Dependencies(
            Vertx vertx,
            Clock clock,
            RandomGenerator random,
            GroupService groups,
            ClusterView cluster,
            RoutedReads reads,
            RoutedOffsets offsets,
            ScatterGather nodes,
            PayloadCodec codec,
            HttpMemory memory) {}

    /** Creates a hub with its own context. */
    public ConsumerHub(Dependencies ports, List<ConsumerType.Factory> types, int maxConsumers, long idleTimeoutMs) {
        this.vertx = ports.vertx();
        this.context = vertx.getOrCreateContext();
        this.clock = ports.clock();
        this.random = ports.random();
        this.groups = ports.groups();
        this.cluster = ports.cluster();
        this.reads = ports.reads();
        this.offsets = ports.offsets();
        this.codec = ports.codec();
        this.memory = ports.memory();
        this.maxConsumers = maxConsumers;
        this.snapshots = new ConsumerSnapshots(
                ports.nodes(),
                new UUID(random.nextLong(), random.nextLong()).toString(),
                SNAPSHOTS_PER_CONSUMER * Math.max(1, maxConsumers),
                memory.clientStateHeap(),
                this::isLive);
        this.idleTimeoutMs = idleTimeoutMs;
        this.otherTypes = types.stream().map(type -> type.create(snapshots)).toList();
    }

    List<ConsumerType> otherTypes() {
        return otherTypes;
    }

    /** Returns a handler that runs on the hub's context, with a separate handler for consumers of other types. */
    ApiHandler onHub(ApiHandler handler, ConsumerType.Handler ofOtherTypes) {
        return onHub(request -> otherTypeOf(request.pathParameter("group"), request.pathParameter("name"))
                .map(type -> ofOtherTypes.handle(type, request, nowMs()))
                .orElseGet(() -> handler.handle(request)));
    }

    private Optional<ConsumerType> otherTypeOf(String groupId, String name) {
        return otherTypes.stream().filter(type -> type.has(groupId, name)).findFirst();
    }

    /** Starts the periodic consumer heartbeats. */
    public void start() {
        snapshots.serve(this);
        context.runOnContext(ignored -> {
            vertx.setPeriodic(CHECK_MS, tick -> check());
            loadSnapshots(SNAPSHOT_LOAD_ATTEMPTS);
        });
    }

    /** Loads the consumer snapshots of the other brokers before they restart too. */
    private void loadSnapshots(int attempts) {
        List<Future<Gathered<JsonObject>>> asked = IntStream.range(0, ConsumerSnapshots.CHUNKS)
                .mapToObj(snapshots::requestChunk)
                .toList();
        Future.all(asked)
                .onComplete(done -> context.runOnContext(back -> {
                    boolean complete = done.succeeded();
                    for (Future<Gathered<JsonObject>> part : asked) {
                        if (part.succeeded()) {
                            part.result().results().forEach(snapshots::storeIfNewer);
                            complete &= part.result().unresponsive().isEmpty();
                        }
                    }
                    if (!complete && attempts > 1) {
                        vertx.setTimer(SNAPSHOT_LOAD_BACKOFF_MS, again -> loadSnapshots(attempts - 1));
                    }
                }));
    }

    /** Returns a handler that runs on the hub's context. */
    ApiHandler onHub(ApiHandler handler) {
        return request -> run(
                request.path().getOrDefault("group", ""),
                request.path().getOrDefault("name", ""),
                () -> handler.handle(request));
    }

    /** Runs an operation on the hub's context. A consumer that it names is first looked for on all brokers, if it is unknown here. */
    <T> Future<T> run(String groupId, String name, Supplier<Future<T>> operation) {
        Promise<T> result = Promise.promise();
        Runnable invoke =
                () -> Future.succeededFuture().compose(ready -> operation.get()).onComplete(result);
        context.runOnContext(ignored -> {
            if (name.isEmpty() || consumers.containsKey(new Key(groupId, name)) || hasSnapshot(groupId, name)) {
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

    /** Returns whether this broker can restore a consumer. */
    boolean hasSnapshot(String groupId, String name) {
        return snapshots.find(groupId, name).isPresent();
    }

    /** Creates a consumer of the type that the settings select, and returns its name. */
    String createOfAnyType(String groupId, JsonObject settings, boolean forStream) {
        Optional<ConsumerType> selected = otherTypes.stream()
                .filter(type -> type.name().equals(settings.getValue("type")))
                .findFirst();
        if (selected.isEmpty()) {
            return create(groupId, settings, forStream).name;
        }
        requireCapacity();
        requireFree(groupId, settings.getValue("name") instanceof String name ? name : "");
        String memberId = new UUID(random.nextLong(), random.nextLong()).toString();
        return selected.get().create(groupId, settings, memberId, nowMs());
    }

    private void requireDefaultType(JsonObject settings) {
        if (settings.getValue("type") instanceof String type && !type.equals(DEFAULT_TYPE)) {
            String valid = Stream.concat(
                            Stream.of(DEFAULT_TYPE), otherTypes.stream().map(ConsumerType::name))
                    .collect(Collectors.joining(", "));
            throw ConsumerSettings.invalidConfig("Unknown consumer type '" + type + "'. Valid values: " + valid + ".");
        }
    }

    /** Rejects a request that creates a consumer or gives it topics, unless there is heap for that. */
    void requireHeap(ApiRequest request, String action) {
        requireHeap(request.body().length() + request.pathParameter("group").length(), action);
    }

    void requireHeap(int jsonBytes, String action) {
        if (!snapshots.makeSpace(ConsumerSnapshots.heapBytes(jsonBytes))) {
            throw new RequestRejectedException(
                    ProblemCode.OUT_OF_MEMORY, memory.clientStateHeap().reject(action));
        }
    }

    private boolean isLive(String groupId, String name) {
        return consumers.containsKey(new Key(groupId, name))
                || otherTypeOf(groupId, name).isPresent();
    }

    private void requireFree(String groupId, String name) {
        if (isLive(groupId, name)) {
            throw new RequestRejectedException(
                    ProblemCode.CONSUMER_EXISTS,
                    "Consumer '" + name + "' already exists in group '" + groupId
                            + "'. Use the existing consumer, or delete it first.");
        }
    }

    Consumer create(String groupId, JsonObject settings, boolean forStream) {
        requireDefaultType(settings);
        UUID memberId = new UUID(random.nextLong(), random.nextLong());
        ConsumerSettings wanted = ConsumerSettings.read(settings);
        String name = forStream
                ? ClientIdentity.nameOfStream(memberId.toString())
                : wanted.name().orElseGet(() -> "consumer-" + new UUID(random.nextLong(), random.nextLong()));
        requireFree(groupId, name);
        Consumer consumer = make(groupId, name, memberId.toString(), settings);
        snapshots.write(consumer.snapshot());
        return consumer;
    }

    private void requireCapacity() {
        if (consumers.size() + otherTypes.stream().mapToInt(ConsumerType::size).sum() >= maxConsumers) {
            throw new RequestRejectedException(
                    ProblemCode.TOO_MANY_CONSUMERS,
                    "This broker has reached the consumer limit, http.consumers.max (" + maxConsumers
                            + "). Delete unused consumers.");
        }
    }

    private Consumer make(String groupId, String name, String memberId, JsonObject settings) {
        requireCapacity();
        GroupMembership membership = new GroupMembership(groups, cluster, groupId, memberId, name);
        Consumer consumer =
                new Consumer(groupId, name, settings, membership, cluster, groups, reads, offsets, codec, memory);
        consumer.lastUsedMs = nowMs();
        consumers.put(new Key(groupId, name), consumer);
        return consumer;
    }

    Future<Void> subscribe(Consumer consumer, List<String> topics, Optional<String> pattern) {
        Future<Void> subscribed = consumer.subscribe(topics, pattern);
        publishSnapshot(consumer);
        return subscribed;
    }

    /** Publishes a consumer's changed subscription or assignment to the other brokers. */
    void publishSnapshot(Consumer consumer) {
        snapshots.write(consumer.snapshot());
    }

    /**
     * Restores a consumer from another broker after this one became its group's coordinator. It rejoins as the same
     * member.
     */
    private Optional<Consumer> restored(String groupId, String name) {
        return snapshots.find(groupId, name).map(note -> {
            log.info("Resumed consumer '{}' of group '{}' on this broker", name, groupId);
            Consumer consumer = make(groupId, name, note.getString("member"), note.getJsonObject("settings"));
            consumer.restore(note);
            snapshots.write(consumer.snapshot());
            return consumer;
        });
    }

    /** Returns the consumer named in the request path. */
    Consumer find(ApiRequest request) {
        return find(
                request.pathParameter("group"),
                request.pathParameter("name"),
                request.permissions(),
                isOfStream(request));
    }

    static boolean isOfStream(ApiRequest request) {
        return !request.header(StreamConsumers.STREAM).isEmpty();
    }

    Consumer find(String groupId, String name, CallerPermissions caller, boolean forStream) {
        Consumer consumer = consumers.get(new Key(groupId, name));
        if (consumer == null) {
            consumer = restored(groupId, name).orElse(null);
        }
        if (consumer == null) {
            throw new RequestRejectedException(
                    ProblemCode.CONSUMER_NOT_FOUND,
                    "Consumer '" + name + "' does not exist in group '" + groupId
                            + "'. It was never created, or was closed after being idle. Create it again.");
        }
        consumer.lastUsedMs = nowMs();
        consumer.callerPermissions = caller;
        consumer.ownedByStream = forStream;
        consumer.membership.setCaller(caller);
        return consumer;
    }

    Future<Void> remove(Consumer consumer) {
        consumers.remove(new Key(consumer.groupId, consumer.name), consumer);
        snapshots.forget(consumer.groupId, consumer.name);
        return consumer.close();
    }

    /**
     * Discards the local state of a consumer that moved to another broker, so that its stale positions are never
     * reused.
     */
    void discardMoved(String groupId, String name) {
        consumers.remove(new Key(groupId, name));
        otherTypes.forEach(type -> type.onMoved(groupId, name));
    }

    PollDeadline clock(long timeoutMs) {
        return new PollDeadline(vertx, clock, timeoutMs);
    }

    /** Monotonic time in milliseconds. */
    private long nowMs() {
        return clock.monotonicMs();
    }

    /** A stream's broker can fail without notice, and other members are waiting for its partitions. */
    private long idleTimeoutMsOf(Consumer consumer) {
        return consumer.ownedByStream ? Math.min(STREAM_IDLE_TIMEOUT_MS, idleTimeoutMs) : idleTimeoutMs;
    }

    private void check() {
        long nowMs = nowMs();
        otherTypes.forEach(type -> type.check(nowMs, nowMs - idleTimeoutMs));
        List<Consumer> idle = new ArrayList<>();
        for (Consumer consumer : List.copyOf(consumers.values())) { // Copied because gone() removes entries.
            if (!consumer.polling() && nowMs - consumer.lastUsedMs > idleTimeoutMsOf(consumer)) {
                idle.add(consumer);
            } else if (consumer.subscribed() && nowMs >= consumer.nextHeartbeatMs) {
                // A consumer that is polled sends its own heartbeats while it awaits its assignment.
                boolean awaitsAssignment =
                        consumer.ownedByStream && consumer.assigned().isEmpty();
                consumer.nextHeartbeatMs = nowMs
                        + Math.min(
                                awaitsAssignment ? CHECK_MS : Long.MAX_VALUE,
                                consumer.membership.heartbeatIntervalMs());
                consumer.heartbeat().onFailure(failure -> onHeartbeatFailure(consumer, failure));
            }
            if (consumer.snapshotDirty()) {
                snapshots.write(consumer.snapshot());
            }
        }
        for (Consumer consumer : idle) {
            log.info("Closed idle consumer '{}' of group '{}'", consumer.name, consumer.groupId);
            remove(consumer).onFailure(failure -> onHeartbeatFailure(consumer, failure));
        }
    }

    /** When the coordinator moves, the group's consumers move with it and are {@link #restored} there. */
    private void onHeartbeatFailure(Consumer consumer, Throwable failure) {
        boolean elsewhere = failure instanceof RequestRejectedException refused
                && refused.problem().code() == ProblemCode.NO_COORDINATOR;
        log.info(
                "Consumer '{}' of group '{}' failed to communicate with the group coordinator: {}",
                consumer.name,
                consumer.groupId,
                failure.getMessage());
        if (elsewhere) {
            consumers.remove(new Key(consumer.groupId, consumer.name), consumer);
        }
    }
}
