package io.millrace.http.consumers;

import io.millrace.metadata.ClusterView;
import io.millrace.common.TopicPartition;
import io.millrace.http.CallerPermissions;
import io.millrace.http.HttpMemory;
import io.millrace.http.JsonFields;
import io.millrace.http.PollDeadline;
import io.millrace.http.PollSequencer;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.RoutedReads;
import io.millrace.http.decoding.RecordFormatConverter;
import io.millrace.http.records.RecordArray;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.feature.schemas.service.SchemaLookup;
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
    private final JsonObject wanted;

    final ConsumerSettings settings;
    final GroupMembership membership;
    private final InitialOffsets initialOffsets;
    final Positions positions;
    private final ConsumerFetcher reads;
    /** Manually assigned partitions. If there are any, the consumer is not a group member. */
    private final ManualAssignment chosen;

    private Future<Void> beating = Future.succeededFuture();
    private final PollSequencer pollSequencer;
    private boolean closed;
    private boolean noteworthy;
    /**
     * The permissions of the last caller. Positions are neither initialized nor advanced in topics that it may not
     * read.
     */
    CallerPermissions reader = CallerPermissions.OF_NODE;

    /** The principal that set the subscription, or empty if another broker received it. */
    private String subscriber = "";

    /** Whether the consumer belongs to a stream, whose broker sends regular keep-alives. */
    boolean ofStream;

    long lastUsedMs;
    long nextHeartbeatMs;

    Consumer(
            String groupId,
            String name,
            JsonObject wanted,
            GroupMembership membership,
            ClusterView cluster,
            GroupService groups,
            RoutedReads reads,
            RoutedOffsets offsets,
            SchemaLookup schemas,
            HttpMemory memory) {
        this.groupId = groupId;
        this.name = name;
        this.wanted = wanted;
        this.settings = ConsumerSettings.read(JsonFields.read(wanted.toBuffer()));
        this.membership = membership;
        this.pollSequencer = new PollSequencer(name);
        this.chosen = new ManualAssignment(cluster);
        this.initialOffsets = new InitialOffsets(groupId, settings, groups, offsets);
        this.positions = new Positions(groupId, settings, membership, groups, initialOffsets);
        this.reads = new ConsumerFetcher(
                settings,
                positions,
                reads,
                new RecordFormatConverter(schemas.seenBy(membership::sees), settings.format()),
                memory);
    }

    /** Returns a snapshot from which another broker can restore this consumer. */
    JsonObject note() {
        noteworthy = false;
        JsonArray places = new JsonArray();
        chosen.names()
                .forEach(place ->
                        places.add(new JsonObject().put("topic", place.topic()).put("partition", place.partition())));
        return new JsonObject()
                .put("group", groupId)
                .put("name", name)
                .put("member", membership.memberId())
                .put("settings", wanted)
                .put("topics", new JsonArray(membership.topics()))
                .put("pattern", membership.pattern().orElse(null))
                .put("places", places)
                .put("ends", initialOffsets.note());
    }

    /** Returns whether any state in the snapshot has changed. */
    boolean noteworthy() {
        return noteworthy;
    }

    /** Restores the state from a snapshot. */
    void resume(JsonObject note) {
        List<String> topics = new ArrayList<>();
        note.getJsonArray("topics").forEach(topic -> topics.add((String) topic));
        membership.subscribe(topics, Optional.ofNullable(note.getString("pattern")));
        membership.resume();
        Set<TopicPartition> places = new HashSet<>();
        note.getJsonArray("places").forEach(each -> {
            JsonObject place = (JsonObject) each;
            places.add(new TopicPartition(place.getString("topic"), place.getInteger("partition")));
        });
        chosen.choose(places);
        initialOffsets.resume(note.getJsonArray("ends", new JsonArray())); // Older brokers do not write this field.
    }

    boolean subscribed() {
        return !membership.topics().isEmpty() || membership.pattern().isPresent() || membership.joined();
    }

    boolean polling() {
        return pollSequencer.isPolling();
    }

    boolean closed() {
        return closed;
    }

    /** Returns the currently assigned partitions. */
    Set<TopicIdPartition> assigned() {
        return chosen.isEmpty() ? membership.owned() : chosen.places();
    }

    private Set<TopicIdPartition> readable(Set<TopicIdPartition> places) {
        return places.stream().filter(place -> reader.mayRead(place.topic())).collect(Collectors.toSet());
    }

    /**
     * Returns the topics that the client named explicitly. Pattern matches are not included; they are limited to topics
     * that it may read.
     */
    private Set<String> named() {
        return chosen.isEmpty()
                ? Set.copyOf(membership.topics())
                : chosen.names().stream().map(TopicPartition::topic).collect(Collectors.toSet());
    }

    /** Returns the assignment by name, including manually assigned partitions that do not exist yet. */
    List<TopicPartition> assignment() {
        Stream<TopicPartition> names = chosen.isEmpty()
                ? membership.owned().stream().map(place -> new TopicPartition(place.topic(), place.partition()))
                : chosen.names().stream();
        return names.sorted(Comparator.comparing(TopicPartition::topic).thenComparing(TopicPartition::partition))
                .toList();
    }

    Future<Void> subscribe(List<String> topics, Optional<String> pattern) {
        if (!chosen.isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.ALREADY_SUBSCRIBED,
                    "Consumer '" + name + "' has manually assigned partitions. Delete its subscription first.");
        }
        subscriber = reader.caller().principal();
        membership.subscribe(topics, pattern);
        return beating.transform(told -> heartbeat()).eventually(initialOffsets::settled);
    }

    Future<Void> assign(Set<TopicPartition> partitions) {
        if (subscribed()) {
            throw new RequestRejectedException(
                    ProblemCode.ALREADY_SUBSCRIBED,
                    "Consumer '" + name + "' is subscribed to topics. Delete its subscription first.");
        }
        subscriber = reader.caller().principal();
        chosen.choose(partitions);
        Set<TopicIdPartition> now = chosen.places();
        positions.retain(now);
        lookAtEnds(now);
        return initialOffsets.settled();
    }

    /** Failures are ignored. The first poll repeats the lookup and reports any error. */
    private void lookAtEnds(Set<TopicIdPartition> got) {
        positions.lookAtEnds(readable(got)).onSuccess(found -> noteworthy |= found);
    }

    Future<Void> unsubscribe() {
        chosen.choose(Set.of());
        return positions.commitIfWanted().eventually(membership::leave).eventually(() -> {
            membership.subscribe(List.of(), Optional.empty());
            positions.retain(Set.of());
            return Future.succeededFuture();
        });
    }

    /** Leaves the group permanently. */
    Future<Void> close() {
        closed = true;
        return positions.commitIfWanted().eventually(membership::leave);
    }

    /**
     * Sends a heartbeat. With auto-commit, the positions of revoked partitions are committed before the revocation is
     * acknowledged. Concurrent callers share the heartbeat in flight, so that the coordinator is not notified before
     * the commit.
     */
    Future<Void> heartbeat() {
        if (beating.isComplete()) {
            beating = beat();
        }
        return beating;
    }

    private Future<Void> beat() {
        if (closed || !subscribed()) {
            return Future.succeededFuture(); // A poll in progress must not make it rejoin.
        }
        Set<TopicIdPartition> before = membership.owned();
        return membership.heartbeat().compose(done -> {
            Set<TopicIdPartition> now = membership.owned();
            if (before.equals(now)) {
                return Future.succeededFuture();
            }
            Future<Void> saved = positions.commitIfWanted();
            positions.retain(now);
            lookAtEnds(now); // Do not keep the group waiting for the acknowledgement.
            return membership.hasNews() && membership.joined() ? saved.transform(ignored -> beat()) : saved;
        });
    }

    /** Returns records, waiting for the first one until {@code clock} expires. */
    Future<RecordArray> poll(String exchange, int maxBytes, PollDeadline clock) {
        if (!subscribed() && chosen.isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.NOT_SUBSCRIBED,
                    "Consumer '" + name + "' is not subscribed to any topics or assigned any partitions.");
        }
        reader.requireAnyToRead(named(), subscriber);
        return pollSequencer.poll(
                exchange,
                clock,
                () -> positions
                        .commitIfWanted()
                        .transform(committed -> pollOn(maxBytes, clock))
                        .map(found -> {
                            if (found.count() == 0) {
                                reader.requireAllToRead(named(), subscriber);
                            }
                            return found;
                        }),
                found -> reads.undo());
    }

    /** Rewinds after a response did not reach the client, so that it reads the same records again. */
    void undelivered(String exchange) {
        pollSequencer.undelivered(exchange);
    }

    private Future<RecordArray> pollOn(int maxBytes, PollDeadline clock) {
        Set<TopicIdPartition> assigned = assigned();
        positions.retain(assigned); // A manually assigned topic may have been deleted and recreated.
        Set<TopicIdPartition> readable = readable(assigned);
        return positions
                .findMissing(readable)
                .compose(ready -> reads.read(readable, maxBytes, clock))
                .compose(records -> {
                    if (records.count() > 0 || clock.leftMs() <= 0 || closed) {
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
        if (!positions.isEmpty() && !reads.refused()) {
            return Future.succeededFuture();
        }
        return clock.pause()
                .compose(ignored -> positions.isEmpty() && chosen.isEmpty() ? heartbeat() : Future.succeededFuture());
    }

    void seek(TopicPartition partition, long offset) {
        positions.move(place(partition), offset);
    }

    Future<Void> seekTo(TopicPartition partition, boolean beginning) {
        return positions.moveTo(place(partition), beginning);
    }

    private TopicIdPartition place(TopicPartition wanted) {
        return assigned().stream()
                .filter(place -> place.topic().equals(wanted.topic()) && place.partition() == wanted.partition())
                .findFirst()
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.PARTITION_NOT_FOUND,
                        wanted + " is not assigned to consumer '" + name + "'.",
                        "No current assignment for partition " + wanted));
    }
}
