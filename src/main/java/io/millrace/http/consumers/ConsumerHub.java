package io.millrace.http.consumers;

import io.millrace.cluster.ClusterView;
import io.millrace.common.Clock;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.HttpMemory;
import io.millrace.http.JsonFields;
import io.millrace.http.PollClock;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRefused;
import io.millrace.http.cluster.EveryNode;
import io.millrace.http.cluster.EveryNode.Answers;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.RoutedReads;
import io.millrace.http.cluster.RoutedShares;
import io.millrace.http.shares.ShareHub;
import io.millrace.service.group.GroupService;
import io.millrace.service.schema.SchemaLookup;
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
import java.util.function.BiFunction;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The consumers of HTTP clients on this node: made, found, kept alive in their groups, closed when nobody uses them.
 *
 * <p>Owned by one event-loop context: requests come to it from theirs and go back. Invariant: there are at most as many consumers
 * as the config allows.
 */
public final class ConsumerHub {
    private static final Logger log = LoggerFactory.getLogger(ConsumerHub.class);
    private static final long CHECK_MS = 500;
    private static final long STREAM_SILENCE_MS = 45_000;
    private static final int LEARNING_ATTEMPTS = 20;
    private static final long LEARNING_PAUSE_MS = 2_000;
    /** Nodes of a cluster have about as many consumers together as there are nodes. */
    private static final int NOTES_OF_CONSUMER = 10;

    private final Vertx vertx;
    private final Context context;
    private final Clock clock;
    private final RandomGenerator random;
    private final GroupService groups;
    private final ClusterView cluster;
    private final RoutedReads reads;
    private final RoutedOffsets offsets;
    private final SchemaLookup schemas;
    private final HttpMemory memory;
    private final int maxConsumers;
    private final long idleTimeoutMs;
    private final ConsumerNotes notes;
    private final Map<Key, Consumer> consumers = new HashMap<>();
    private final ShareHub shares;

    private record Key(String groupId, String name) {}

    /**
     * What the hub stands on. Immutable.
     *
     * @param shareSessionMs how long the consumers of a share group may be silent
     */
    public record Ports(
            Vertx vertx,
            Clock clock,
            RandomGenerator random,
            GroupService groups,
            ClusterView cluster,
            RoutedReads reads,
            RoutedOffsets offsets,
            EveryNode nodes,
            SchemaLookup schemas,
            HttpMemory memory,
            RoutedShares shares,
            ToIntFunction<String> shareSessionMs) {}

    /** A hub on a context of its own. */
    public ConsumerHub(Ports ports, int maxConsumers, long idleTimeoutMs) {
        this.vertx = ports.vertx();
        this.context = vertx.getOrCreateContext();
        this.clock = ports.clock();
        this.random = ports.random();
        this.groups = ports.groups();
        this.cluster = ports.cluster();
        this.reads = ports.reads();
        this.offsets = ports.offsets();
        this.schemas = ports.schemas();
        this.memory = ports.memory();
        this.maxConsumers = maxConsumers;
        this.notes = new ConsumerNotes(
                ports.nodes(),
                new UUID(random.nextLong(), random.nextLong()).toString(),
                NOTES_OF_CONSUMER * Math.max(1, maxConsumers),
                memory.state(),
                this::isLive);
        this.idleTimeoutMs = idleTimeoutMs;
        this.shares = new ShareHub(
                groups, cluster, ports.shares(), schemas, memory, ports.shareSessionMs(), this::clock, notes);
    }

    /** A handler that runs on the hub's context, and another one for share consumers. */
    ApiHandler onHub(ApiHandler handler, BiFunction<ApiRequest, Long, Future<ApiReply>> ofShares) {
        return onHub(request -> shares.has(request.pathParameter("group"), request.pathParameter("name"))
                ? ofShares.apply(request, nowMs())
                : handler.handle(request));
    }

    ShareHub shares() {
        return shares;
    }

    /** Begins to keep consumers alive. */
    public void start() {
        notes.serve(this);
        context.runOnContext(ignored -> {
            vertx.setPeriodic(CHECK_MS, tick -> check());
            learn(LEARNING_ATTEMPTS);
        });
    }

    /** Takes over what the other nodes remember, before they are restarted as well; those of earlier versions do not tell. */
    private void learn(int attempts) {
        List<Future<Answers>> asked =
                IntStream.range(0, ConsumerNotes.PARTS).mapToObj(notes::ask).toList();
        Future.all(asked)
                .onComplete(done -> context.runOnContext(back -> {
                    boolean complete = done.succeeded();
                    for (Future<Answers> part : asked) {
                        if (part.succeeded()) {
                            part.result().found().forEach(notes::learn);
                            complete &= part.result().unanswered().isEmpty();
                        }
                    }
                    if (!complete && attempts > 1) {
                        vertx.setTimer(LEARNING_PAUSE_MS, again -> learn(attempts - 1));
                    }
                }));
    }

    /** A handler that runs on the hub's context. */
    ApiHandler onHub(ApiHandler handler) {
        return request -> {
            Promise<ApiReply> answer = Promise.promise();
            context.runOnContext(ignored -> {
                if (isKnown(request)) {
                    answered(handler, request).onComplete(answer);
                } else {
                    notes.search(request.pathParameter("group"), request.pathParameter("name"))
                            .onComplete(found -> context.runOnContext(back -> {
                                if (found.succeeded()) {
                                    found.result().ifPresent(notes::learn);
                                }
                                answered(handler, request).onComplete(answer);
                            }));
                }
            });
            return answer.future();
        };
    }

    /** Whether a request is about no consumer in particular, or about one that this node has or remembers. */
    private boolean isKnown(ApiRequest request) {
        String groupId = request.path().getOrDefault("group", "");
        String name = request.path().getOrDefault("name", "");
        return name.isEmpty() || consumers.containsKey(new Key(groupId, name)) || remembers(groupId, name);
    }

    /** Whether this node could go on with a consumer. */
    boolean remembers(String groupId, String name) {
        return notes.find(groupId, name).isPresent();
    }

    private static Future<ApiReply> answered(ApiHandler handler, ApiRequest request) {
        return Future.succeededFuture(request).compose(handler::handle);
    }

    /** Makes a share consumer; returns its name. */
    String createShared(String groupId, JsonObject settings) {
        requireRoom();
        requireFree(groupId, settings.getValue("name") instanceof String name ? name : "");
        String memberId = new UUID(random.nextLong(), random.nextLong()).toString();
        return shares.create(groupId, settings, memberId, nowMs());
    }

    /** Rejects a request that creates a consumer or gives it topics, unless there is heap for that. */
    void requireHeap(ApiRequest request, String action) {
        int jsonBytes = request.body().length() + request.pathParameter("group").length();
        if (!notes.makeSpace(ConsumerNotes.heapBytes(jsonBytes))) {
            throw new RequestRefused(ProblemCode.OUT_OF_MEMORY, memory.state().reject(action));
        }
    }

    private boolean isLive(String groupId, String name) {
        return consumers.containsKey(new Key(groupId, name)) || shares.has(groupId, name);
    }

    private void requireFree(String groupId, String name) {
        if (isLive(groupId, name)) {
            throw new RequestRefused(
                    ProblemCode.CONSUMER_EXISTS,
                    "Consumer '" + name + "' already exists in group '" + groupId
                            + "'. Use the existing consumer, or delete it first.");
        }
    }

    Consumer create(String groupId, JsonObject settings) {
        UUID memberId = new UUID(random.nextLong(), random.nextLong());
        ConsumerSettings wanted = ConsumerSettings.read(JsonFields.read(settings.toBuffer()));
        String name = wanted.name().orElse("consumer-" + memberId);
        requireFree(groupId, name);
        Consumer consumer = make(groupId, name, memberId.toString(), settings);
        notes.write(consumer.note());
        return consumer;
    }

    private void requireRoom() {
        if (consumers.size() + shares.size() >= maxConsumers) {
            throw new RequestRefused(
                    ProblemCode.TOO_MANY_CONSUMERS,
                    "This broker has reached the consumer limit, http.consumers.max (" + maxConsumers
                            + "). Delete unused consumers.");
        }
    }

    private Consumer make(String groupId, String name, String memberId, JsonObject settings) {
        requireRoom();
        GroupMembership membership = new GroupMembership(groups, cluster, groupId, memberId, name);
        Consumer consumer =
                new Consumer(groupId, name, settings, membership, cluster, groups, reads, offsets, schemas, memory);
        consumer.lastUsedMs = nowMs();
        consumers.put(new Key(groupId, name), consumer);
        return consumer;
    }

    /** What a consumer reads has changed: other nodes are to know. */
    void changed(Consumer consumer) {
        notes.write(consumer.note());
    }

    /** A consumer that another node had, when this one coordinates its group now: the same member, which joins again. */
    private Optional<Consumer> restored(String groupId, String name) {
        return notes.find(groupId, name).map(note -> {
            log.info("Resumed consumer '{}' of group '{}' on this broker", name, groupId);
            Consumer consumer = make(groupId, name, note.getString("member"), note.getJsonObject("settings"));
            consumer.resume(note);
            notes.write(consumer.note());
            return consumer;
        });
    }

    /** The consumer that the path of a request names. */
    Consumer find(ApiRequest request) {
        Consumer consumer = find(request.pathParameter("group"), request.pathParameter("name"));
        consumer.reader = request.rights();
        consumer.ofStream = !request.header(ConsumerCalls.STREAM).isEmpty();
        consumer.membership.usedBy(request.rights());
        return consumer;
    }

    Consumer find(String groupId, String name) {
        Consumer consumer = consumers.get(new Key(groupId, name));
        if (consumer == null) {
            consumer = restored(groupId, name).orElse(null);
        }
        if (consumer == null) {
            throw new RequestRefused(
                    ProblemCode.CONSUMER_NOT_FOUND,
                    "Consumer '" + name + "' does not exist in group '" + groupId
                            + "'. It was never created, or was closed after being idle. Create it again.");
        }
        consumer.lastUsedMs = nowMs();
        return consumer;
    }

    Future<Void> remove(Consumer consumer) {
        consumers.remove(new Key(consumer.groupId, consumer.name), consumer);
        notes.forget(consumer.groupId, consumer.name);
        return consumer.close();
    }

    /** Another node has this consumer now: what is left of it here must not come back with the positions it had. */
    void elsewhere(String groupId, String name) {
        consumers.remove(new Key(groupId, name));
        shares.elsewhere(groupId, name);
    }

    PollClock clock(long timeoutMs) {
        return new PollClock(vertx, clock, timeoutMs);
    }

    /** Monotonic time in milliseconds. */
    private long nowMs() {
        return clock.monotonicMs();
    }

    /** The node of a stream may die without a word, and others want its partitions. */
    private long patienceMs(Consumer consumer) {
        return consumer.ofStream ? Math.min(STREAM_SILENCE_MS, idleTimeoutMs) : idleTimeoutMs;
    }

    private void check() {
        long nowMs = nowMs();
        shares.check(nowMs, nowMs - idleTimeoutMs);
        List<Consumer> idle = new ArrayList<>();
        for (Consumer consumer : List.copyOf(consumers.values())) { // One that is gone is removed at once.
            if (!consumer.polling() && nowMs - consumer.lastUsedMs > patienceMs(consumer)) {
                idle.add(consumer);
            } else if (consumer.subscribed() && nowMs >= consumer.nextHeartbeatMs) {
                consumer.nextHeartbeatMs = nowMs + consumer.membership.heartbeatIntervalMs();
                consumer.heartbeat().onFailure(failure -> gone(consumer, failure));
            }
            if (consumer.noteworthy()) {
                notes.write(consumer.note());
            }
        }
        for (Consumer consumer : idle) {
            log.info("Closed idle consumer '{}' of group '{}'", consumer.name, consumer.groupId);
            remove(consumer).onFailure(failure -> gone(consumer, failure));
        }
    }

    /** A group that is not coordinated here any more takes its consumers with it: {@link #restored} where it is now. */
    private void gone(Consumer consumer, Throwable failure) {
        boolean elsewhere =
                failure instanceof RequestRefused refused && refused.problem().code() == ProblemCode.NO_COORDINATOR;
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
