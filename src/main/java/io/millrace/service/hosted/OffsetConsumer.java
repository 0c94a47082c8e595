package io.millrace.service.hosted;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.millrace.security.access.Caller;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A member of a consumer group (KIP-848) or a consumer of manually assigned partitions, with its positions. Owned by the hub's context. */
public final class OffsetConsumer extends HostedConsumer {
    private final Dependencies dependencies;
    private final GroupMembership membership;
    private final InitialOffsets initialOffsets;
    private final Positions positions;
    private final PartitionReader reads;
    /** Manually assigned partitions. If there are any, the consumer is not a group member. */
    private final ManualAssignment manualAssignment;

    private Future<Void> heartbeatInFlight = Future.succeededFuture();
    private boolean snapshotDirty;
    private long nextHeartbeatMs;

    /** What all consumers of a broker use. The function finds an offset on whichever broker leads the partition */
    public record Dependencies(
            ClusterView cluster,
            GroupService groups,
            BiFunction<PartitionRef, OffsetQuery, Future<Outcome<Long>>> offsets) {}

    /** The offset of the next record in a partition. */
    public record Offset(TopicPartition partition, long offset, String metadata) {}

    /** Creates a consumer. Its reader is built from the positions, and from a test for the topics whose schemas it may use */
    public OffsetConsumer(
            Identity identity,
            ConsumerSettings settings,
            Dependencies dependencies,
            BiFunction<Positions, Predicate<String>, PartitionReader> readers) {
        super(identity, settings.poll());
        String groupId = identity.groupId();
        Caller creator = identity.creator().caller();
        // It names the creator, because each change would be written to the group's log.
        ClientIdentity client = creator.principal().isEmpty()
                ? ClientIdentity.ofHttp(name())
                : ClientIdentity.ofHttp(name(), creator.host(), creator.principal());
        this.dependencies = dependencies;
        this.membership = new GroupMembership(
                dependencies.groups(),
                dependencies.cluster(),
                groupId,
                identity.memberId(),
                client,
                topic -> caller.mayRead(topic));
        this.manualAssignment = new ManualAssignment(dependencies.cluster());
        this.initialOffsets = new InitialOffsets(groupId, settings, dependencies.groups(), dependencies.offsets());
        this.positions = new Positions(groupId, settings, membership, dependencies.groups(), initialOffsets);
        this.reads = readers.apply(positions, this::canSee);
    }

    @Override
    protected void save(JsonObject snapshot) {
        snapshotDirty = false;
        JsonArray assigned = new JsonArray();
        manualAssignment
                .names()
                .forEach(each -> assigned.add(JsonObject.of("topic", each.topic(), "partition", each.partition())));
        snapshot.put("pattern", membership.pattern().orElse(null))
                .put("places", assigned)
                .put("ends", initialOffsets.snapshot());
    }

    @Override
    protected boolean isSnapshotStale() {
        return snapshotDirty;
    }

    @Override
    protected void restore(List<String> topics, JsonObject snapshot) {
        membership.subscribe(topics, Optional.ofNullable(snapshot.getString("pattern")));
        membership.resume();
        manualAssignment.assign(snapshot.getJsonArray("places").stream()
                .map(JsonObject.class::cast)
                .map(each -> new TopicPartition(each.getString("topic"), each.getInteger("partition")))
                .collect(Collectors.toSet()));
        initialOffsets.restore(snapshot.getJsonArray("ends"));
    }

    private boolean subscribed() {
        return membership.isSubscribed() || membership.joined();
    }

    @Override
    protected List<String> topics() {
        return membership.topics();
    }

    /** Returns the currently assigned partitions. */
    private Set<TopicIdPartition> assigned() {
        return manualAssignment.isEmpty() ? membership.owned() : manualAssignment.existingPartitions();
    }

    private Set<TopicIdPartition> readable(Set<TopicIdPartition> places) {
        return places.stream().filter(place -> caller.mayRead(place.topic())).collect(Collectors.toSet());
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
    @Override
    public List<TopicPartition> assignment() {
        return manualAssignment.isEmpty()
                ? membership.owned().stream().map(TopicIdPartition::name).toList()
                : List.copyOf(manualAssignment.names());
    }

    @Override
    protected Future<Void> subscribe(List<String> topics, Optional<String> pattern) {
        if (!manualAssignment.isEmpty()) {
            throw new ConsumerException(
                    Reason.ALREADY_SUBSCRIBED,
                    "Consumer '" + name() + "' has manually assigned partitions. Delete its subscription first.");
        }

        membership.subscribe(topics, pattern);
        return heartbeatInFlight.transform(previous -> heartbeat()).eventually(initialOffsets::awaitLookups);
    }

    Future<Void> assign(Set<TopicPartition> partitions) {
        if (subscribed()) {
            throw new ConsumerException(
                    Reason.ALREADY_SUBSCRIBED,
                    "Consumer '" + name() + "' is subscribed to topics. Delete its subscription first.");
        }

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

    @Override
    protected void confirmResponse() {
        positions.confirmResponse();
    }

    @Override
    protected Future<Void> unsubscribe() {
        manualAssignment.assign(Set.of());
        return positions.maybeAutoCommit().eventually(membership::leave).eventually(() -> {
            positions.retain(Set.of());
            return Future.succeededFuture();
        });
    }

    /** A consumer that is polled sends its own heartbeats while it awaits its assignment. */
    @Override
    protected Future<Void> maintain(long nowMs) {
        if (!subscribed() || nowMs < nextHeartbeatMs) {
            return Future.succeededFuture();
        }
        nextHeartbeatMs = ownedByStream && assigned().isEmpty() ? nowMs : nowMs + membership.heartbeatIntervalMs();
        return heartbeat();
    }

    /**
     * Sends a heartbeat. With auto-commit, the positions of revoked partitions are committed before the revocation is
     * acknowledged. Concurrent callers share the heartbeat in flight, so that the coordinator is not notified before
     * the commit.
     */
    private Future<Void> heartbeat() {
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

    @Override
    public Future<PolledRecords> poll(String requestId, int maxBytes, Deadline clock) {
        if (!subscribed() && manualAssignment.isEmpty()) {
            throw new ConsumerException(
                    Reason.NOT_SUBSCRIBED,
                    "Consumer '" + name() + "' is not subscribed to any topics or assigned any partitions.");
        }
        return pollAuthorized(
                namedTopics(),
                requestId,
                clock,
                () -> {
                    positions.confirmResponse();
                    return positions.maybeAutoCommit().transform(committed -> pollOn(maxBytes, clock));
                },
                found -> reads.undo());
    }

    private Future<PolledRecords> pollOn(int maxBytes, Deadline clock) {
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
    private Future<Void> pause(Deadline clock) {
        if (!positions.isEmpty() && !reads.lastReadFailed()) {
            return Future.succeededFuture();
        }
        return clock.pause()
                .compose(ignored ->
                        positions.isEmpty() && manualAssignment.isEmpty() ? heartbeat() : Future.succeededFuture());
    }

    public void seek(TopicPartition partition, long offset) {
        positions.move(assignedPartition(partition), offset);
    }

    public Future<Void> seekTo(TopicPartition partition, boolean beginning) {
        return positions.moveTo(assignedPartition(partition), beginning);
    }

    private TopicIdPartition assignedPartition(TopicPartition partition) {
        requireRead(partition.topic());
        return assigned().stream()
                .filter(each -> each.name().equals(partition))
                .findFirst()
                .orElseThrow(() -> new ConsumerException(
                        Reason.UNKNOWN_PARTITION, partition + " is not assigned to consumer '" + name() + "'."));
    }

    /** Commits all positions, and returns them. */
    public Future<List<Offset>> commitPositions() {
        positions.confirmResponse();
        List<Offset> offsets = positions.offsetsToCommit().stream()
                .map(each -> new Offset(each.partition(), each.offset(), ""))
                .toList();
        return positions.commitAll().map(offsets);
    }

    /** Commits offsets without changing the positions. */
    public Future<Void> commit(List<Offset> offsets) {
        offsets.forEach(each -> requireRead(each.partition().topic()));
        return positions.commit(offsets.stream()
                .map(each -> Positions.toCommit(existing(each.partition()), each.offset(), each.metadata()))
                .toList());
    }

    /** Returns the group's offset in a partition that the caller may see. */
    public Future<List<Offset>> committed(TopicPartition partition) {
        return fetchCommitted(Stream.of(existing(partition)));
    }

    /** Returns the group's offsets in partitions that the caller may read. None stands for all assigned ones. */
    public Future<List<Offset>> committed(List<TopicPartition> partitions) {
        partitions.forEach(each -> requireRead(each.topic()));
        return fetchCommitted(
                partitions.isEmpty()
                        ? assigned().stream().filter(each -> canSee(each.topic()))
                        : partitions.stream().map(this::existing));
    }

    private Future<List<Offset>> fetchCommitted(Stream<TopicIdPartition> partitions) {
        OffsetFetch fetch = new OffsetFetch(
                identity.groupId(),
                Optional.empty(),
                -1,
                false,
                Optional.of(partitions.map(TopicIdPartition::name).toList()));
        return dependencies
                .groups()
                .submit(identity.groupId(), fetch)
                .map(outcome -> ConsumerException.valueOf(outcome).offsets().stream()
                        .filter(each -> each.offset() >= 0)
                        .map(each -> new Offset(each.partition(), each.offset(), each.metadata()))
                        .toList());
    }

    private TopicIdPartition existing(TopicPartition partition) {
        TopicRegistration topic = dependencies
                .cluster()
                .image()
                .topic(partition.topic())
                .filter(found -> canSee(found.name()))
                .orElseThrow(() -> new ConsumerException(
                        Reason.UNKNOWN_TOPIC_OR_PARTITION, "Topic '" + partition.topic() + "' does not exist."));
        if (topic.partition(partition.partition()).isEmpty()) {
            throw new ConsumerException(
                    Reason.UNKNOWN_PARTITION,
                    "Partition " + partition.partition() + " of topic '" + topic.name() + "' does not exist.");
        }
        return new TopicIdPartition(topic.id(), topic.name(), partition.partition());
    }
}
