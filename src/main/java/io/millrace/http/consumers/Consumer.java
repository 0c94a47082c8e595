package io.millrace.http.consumers;

import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.http.CallerPermissions;
import io.millrace.http.HttpMemory;
import io.millrace.http.PollDeadline;
import io.millrace.http.PollSequencer;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.RoutedReads;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.http.decoding.RecordFormatConverter;
import io.millrace.http.records.RecordArray;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The consumer instance of an HTTP client: its group membership, partitions and polls. Owned by the hub's context. */
final class Consumer {
    final String groupId;
    final String name;
    /** The config as the client sent it. */
    private final JsonObject rawConfig;

    final ConsumerSettings settings;
    final GroupMembership membership;
    private final InitialOffsets initialOffsets;
    final Positions positions;
    private final ConsumerFetcher reads;
    /** Manually assigned partitions. If there are any, the consumer is not a group member. */
    private final ManualAssignment manualAssignment;

    private Future<Void> heartbeatInFlight = Future.succeededFuture();
    private final PollSequencer pollSequencer;
    private boolean closed;
    private boolean snapshotDirty;
    /**
     * The permissions of the last caller. Positions are neither initialized nor advanced in topics that it may not
     * read.
     */
    CallerPermissions callerPermissions = CallerPermissions.INTERNAL;

    /** The principal that set the subscription, or empty if another broker received it. */
    private String subscriber = "";

    /** Whether the consumer belongs to a stream, whose broker sends regular keep-alives. */
    boolean ownedByStream;

    long lastUsedMs;
    long nextHeartbeatMs;

    Consumer(
            String groupId,
            String name,
            JsonObject rawConfig,
            GroupMembership membership,
            ClusterView cluster,
            GroupService groups,
            RoutedReads reads,
            RoutedOffsets offsets,
            PayloadCodec codec,
            HttpMemory memory) {
        this.groupId = groupId;
        this.name = name;
        this.rawConfig = rawConfig;
        this.settings = ConsumerSettings.read(rawConfig);
        this.membership = membership;
        this.pollSequencer = new PollSequencer(name);
        this.manualAssignment = new ManualAssignment(cluster);
        this.initialOffsets = new InitialOffsets(groupId, settings, groups, offsets);
        this.positions = new Positions(groupId, settings, membership, groups, initialOffsets);
        this.reads = new ConsumerFetcher(
                settings,
                positions,
                reads,
                new RecordFormatConverter(codec.restrictedTo(membership::canSee), settings.format()),
                memory);
    }

    /** Returns a snapshot from which another broker can restore this consumer. */
    JsonObject snapshot() {
        snapshotDirty = false;
        JsonArray places = new JsonArray();
        manualAssignment
                .names()
                .forEach(place ->
                        places.add(new JsonObject().put("topic", place.topic()).put("partition", place.partition())));
        return new JsonObject()
                .put("group", groupId)
                .put("name", name)
                .put("member", membership.memberId())
                .put("settings", rawConfig)
                .put("topics", new JsonArray(membership.topics()))
                .put("pattern", membership.pattern().orElse(null))
                .put("places", places)
                .put("ends", initialOffsets.snapshot());
    }

    /** Returns whether any state in the snapshot has changed. */
    boolean snapshotDirty() {
        return snapshotDirty;
    }

    /** Restores the state from a snapshot. */
    void restore(JsonObject snapshot) {
        List<String> topics = new ArrayList<>();
        snapshot.getJsonArray("topics").forEach(topic -> topics.add((String) topic));
        membership.subscribe(topics, Optional.ofNullable(snapshot.getString("pattern")));
        membership.resume();
        Set<TopicPartition> places = new HashSet<>();
        snapshot.getJsonArray("places").forEach(each -> {
            JsonObject place = (JsonObject) each;
            places.add(new TopicPartition(place.getString("topic"), place.getInteger("partition")));
        });
        manualAssignment.assign(places);
        initialOffsets.restore(
                snapshot.getJsonArray("ends", new JsonArray())); // Older brokers do not write this field.
    }

    boolean subscribed() {
        return membership.isSubscribed() || membership.joined();
    }

    boolean polling() {
        return pollSequencer.isPolling();
    }

    boolean closed() {
        return closed;
    }

    /** Returns the currently assigned partitions. */
    Set<TopicIdPartition> assigned() {
        return manualAssignment.isEmpty() ? membership.owned() : manualAssignment.existingPartitions();
    }

    private Set<TopicIdPartition> readable(Set<TopicIdPartition> places) {
        return places.stream()
                .filter(place -> callerPermissions.mayRead(place.topic()))
                .collect(Collectors.toSet());
    }

    /**
     * Returns the topics that the client named explicitly. Pattern matches are not included; they are limited to topics
     * that it may read.
     */
    private Set<String> namedTopics() {
        return manualAssignment.isEmpty()
                ? Set.copyOf(membership.topics())
                : manualAssignment.names().stream().map(TopicPartition::topic).collect(Collectors.toSet());
    }

    /** Returns the assignment by name, including manually assigned partitions that do not exist yet. */
    List<TopicPartition> assignment() {
        Stream<TopicPartition> names = manualAssignment.isEmpty()
                ? membership.owned().stream().map(place -> new TopicPartition(place.topic(), place.partition()))
                : manualAssignment.names().stream();
        return names.sorted(Comparator.comparing(TopicPartition::topic).thenComparing(TopicPartition::partition))
                .toList();
    }

    Future<Void> subscribe(List<String> topics, Optional<String> pattern) {
        if (!manualAssignment.isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.ALREADY_SUBSCRIBED,
                    "Consumer '" + name + "' has manually assigned partitions. Delete its subscription first.");
        }
        subscriber = callerPermissions.caller().principal();
        membership.subscribe(topics, pattern);
        return heartbeatInFlight.transform(told -> heartbeat()).eventually(initialOffsets::awaitLookups);
    }

    Future<Void> assign(Set<TopicPartition> partitions) {
        if (subscribed()) {
            throw new RequestRejectedException(
                    ProblemCode.ALREADY_SUBSCRIBED,
                    "Consumer '" + name + "' is subscribed to topics. Delete its subscription first.");
        }
        subscriber = callerPermissions.caller().principal();
        manualAssignment.assign(partitions);
        Set<TopicIdPartition> now = manualAssignment.existingPartitions();
        positions.retain(now);
        resolveEndOffsets(now);
        return initialOffsets.awaitLookups();
    }

    /** Failures are ignored. The first poll repeats the lookup and reports any error. */
    private void resolveEndOffsets(Set<TopicIdPartition> got) {
        positions.resolveEndOffsets(readable(got)).onSuccess(found -> snapshotDirty |= found);
    }

    Future<Void> unsubscribe() {
        manualAssignment.assign(Set.of());
        return positions.maybeAutoCommit().eventually(membership::leave).eventually(() -> {
            positions.retain(Set.of());
            return Future.succeededFuture();
        });
    }

    /** Leaves the group permanently. */
    Future<Void> close() {
        closed = true;
        return positions.maybeAutoCommit().eventually(membership::leave);
    }

    /**
     * Sends a heartbeat. With auto-commit, the positions of revoked partitions are committed before the revocation is
     * acknowledged. Concurrent callers share the heartbeat in flight, so that the coordinator is not notified before
     * the commit.
     */
    Future<Void> heartbeat() {
        if (heartbeatInFlight.isComplete()) {
            heartbeatInFlight = sendHeartbeat();
        }
        return heartbeatInFlight;
    }

    private Future<Void> sendHeartbeat() {
        if (closed || !subscribed()) {
            return Future.succeededFuture(); // A poll in progress must not make it rejoin.
        }
        Set<TopicIdPartition> before = membership.owned();
        return membership.heartbeat().compose(done -> {
            Set<TopicIdPartition> now = membership.owned();
            if (before.equals(now)) {
                return Future.succeededFuture();
            }
            Future<Void> saved = positions.maybeAutoCommit();
            positions.retain(now);
            resolveEndOffsets(now); // Do not keep the group waiting for the acknowledgement.
            return membership.needsAcknowledgement() && membership.joined()
                    ? saved.transform(ignored -> sendHeartbeat())
                    : saved;
        });
    }

    /** Returns records, waiting for the first one until {@code clock} expires. */
    Future<RecordArray> poll(String exchange, int maxBytes, PollDeadline clock) {
        if (!subscribed() && manualAssignment.isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.NOT_SUBSCRIBED,
                    "Consumer '" + name + "' is not subscribed to any topics or assigned any partitions.");
        }
        callerPermissions.requireAnyToRead(namedTopics(), subscriber);
        return pollSequencer.poll(
                exchange,
                clock,
                () -> positions
                        .maybeAutoCommit()
                        .transform(committed -> pollOn(maxBytes, clock))
                        .map(found -> {
                            if (found.count() == 0) {
                                callerPermissions.requireAllToRead(namedTopics(), subscriber);
                            }
                            return found;
                        }),
                found -> reads.undo());
    }

    /** Rewinds after a response did not reach the client, so that it reads the same records again. */
    void onUndelivered(String exchange) {
        pollSequencer.onUndelivered(exchange);
    }

    private Future<RecordArray> pollOn(int maxBytes, PollDeadline clock) {
        Set<TopicIdPartition> assigned = assigned();
        positions.retain(assigned); // A manually assigned topic may have been deleted and recreated.
        Set<TopicIdPartition> readable = readable(assigned);
        return positions
                .initializeMissing(readable)
                .compose(ready -> reads.read(readable, maxBytes, clock))
                .compose(records -> {
                    if (records.count() > 0 || clock.remainingMs() <= 0 || closed) {
                        return Future.succeededFuture(records);
                    }
                    return pause(clock).compose(again -> pollOn(maxBytes, clock));
                });
    }

    /**
     * An empty read has already waited, unless it failed. A consumer that awaits its assignment sends heartbeats more
     * often than the group's interval.
     */
    private Future<Void> pause(PollDeadline clock) {
        if (!positions.isEmpty() && !reads.lastReadFailed()) {
            return Future.succeededFuture();
        }
        return clock.pause()
                .compose(ignored ->
                        positions.isEmpty() && manualAssignment.isEmpty() ? heartbeat() : Future.succeededFuture());
    }

    void seek(TopicPartition partition, long offset) {
        positions.move(assignedPartition(partition), offset);
    }

    Future<Void> seekTo(TopicPartition partition, boolean beginning) {
        return positions.moveTo(assignedPartition(partition), beginning);
    }

    private TopicIdPartition assignedPartition(TopicPartition rawConfig) {
        return assigned().stream()
                .filter(place -> place.topic().equals(rawConfig.topic()) && place.partition() == rawConfig.partition())
                .findFirst()
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.PARTITION_NOT_FOUND,
                        rawConfig + " is not assigned to consumer '" + name + "'.",
                        "No current assignment for partition " + rawConfig));
    }
}
