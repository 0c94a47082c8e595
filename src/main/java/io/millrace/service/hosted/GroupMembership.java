package io.millrace.service.hosted;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.coordinator.group.command.ConsumerGroupHeartbeat;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.event.TopicPartitions;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * One consumer's group membership under the consumer protocol: joins, sends heartbeats, accepts assignments and leaves.
 * Owned by the hub's context. Invariants: {@link #owned} is what was last reported to the coordinator or will be
 * reported next, and requests are sent sequentially, so that a response for an older epoch never follows one for a
 * newer epoch.
 */
final class GroupMembership {
    private static final int JOINING = 0;
    private static final int LEAVING = -1;
    private static final int REBALANCE_TIMEOUT_MS = 60_000;

    private final GroupService groups;
    private final ClusterView cluster;
    private final String groupId;
    private final String memberId;

    private final ClientIdentity client;

    /** A pattern matches only the topics that the last caller may read. */
    private final Predicate<String> mayRead;

    private List<String> topics = List.of();
    private Optional<String> pattern = Optional.empty();
    private int epoch = JOINING;
    private boolean joined;
    /** Whether the coordinator may know this member, possibly through another broker. */
    private boolean knownToCoordinator;

    private boolean reportOwned = true;
    private Future<Void> inFlightHeartbeat = Future.succeededFuture();
    private Set<TopicIdPartition> owned = Set.of();

    private int heartbeatIntervalMs = 5_000;

    GroupMembership(
            GroupService groups,
            ClusterView cluster,
            String groupId,
            String memberId,
            ClientIdentity client,
            Predicate<String> mayRead) {
        this.groups = groups;
        this.cluster = cluster;
        this.groupId = groupId;
        this.memberId = memberId;
        this.client = client;
        this.mayRead = mayRead;
    }

    String memberId() {
        return memberId;
    }

    int epoch() {
        return epoch;
    }

    boolean joined() {
        return joined;
    }

    int heartbeatIntervalMs() {
        return heartbeatIntervalMs;
    }

    Set<TopicIdPartition> owned() {
        return owned;
    }

    Optional<String> pattern() {
        return pattern;
    }

    List<String> topics() {
        return topics;
    }

    boolean isSubscribed() {
        return !topics.isEmpty() || pattern.isPresent();
    }

    /** Changes the subscription, effective with the next heartbeat. */
    void subscribe(List<String> names, Optional<String> regex) {
        topics = List.copyOf(names);
        pattern = regex;
        reportOwned = true;
    }

    /** Resumes a member that another broker hosted, which the coordinator may be waiting for. */
    void resume() {
        knownToCoordinator = true;
    }

    /** Reports the owned partitions and applies the coordinator's response, which may change them. */
    Future<Void> heartbeat() {
        if (!inFlightHeartbeat.isComplete()) {
            return reportOwned ? inFlightHeartbeat.transform(heard -> heartbeat()) : inFlightHeartbeat;
        }
        if (joined || isSubscribed()) {
            inFlightHeartbeat = sendHeartbeat();
            return inFlightHeartbeat;
        }
        return Future.succeededFuture(); // It was queued behind a leave, and must not rejoin.
    }

    /** If the previous heartbeat may have been lost, sends the full state and gets a full response. */
    private Future<Void> sendHeartbeat() {
        boolean full = !joined || reportOwned;
        ConsumerGroupHeartbeat heartbeat = new ConsumerGroupHeartbeat(
                groupId,
                memberId,
                joined ? epoch : JOINING,
                Optional.empty(),
                Optional.empty(),
                full ? REBALANCE_TIMEOUT_MS : -1,
                client,
                full ? Optional.of(topics) : Optional.empty(),
                full ? pattern.or(() -> Optional.of("")) : Optional.empty(),
                Optional.empty(),
                full ? Optional.of(byTopic(owned)) : Optional.empty(),
                mayRead);
        knownToCoordinator = true;
        reportOwned = false;
        return groups.submit(groupId, heartbeat)
                .<Void>map(outcome -> {
                    handleResponse(outcome);
                    return null;
                })
                .onFailure(unsure -> reportOwned = true);
    }

    private void handleResponse(Outcome<ConsumerGroupHeartbeat.Reply> outcome) {
        if (outcome instanceof Outcome.Done<ConsumerGroupHeartbeat.Reply> done) {
            joined = true;
            epoch = done.value().memberEpoch();
            heartbeatIntervalMs = done.value().heartbeatIntervalMs();
            done.value().assignment().ifPresent(this::applyAssignment);
            return;
        }
        OperationError.Reason reason = outcome.error().reason();
        if (reason == OperationError.Reason.UNKNOWN_MEMBER_ID
                || reason == OperationError.Reason.FENCED_MEMBER_EPOCH
                || (joined && reason == OperationError.Reason.GROUP_ID_NOT_FOUND)) {
            joined = false; // The member was removed from the group. It rejoins and owns nothing until then.
            owned = Set.of();
            reportOwned = true;
            return;
        }
        ConsumerException.valueOf(outcome);
    }

    private void applyAssignment(List<TopicPartitions> assignment) {
        Set<TopicIdPartition> assigned = new LinkedHashSet<>();
        for (TopicPartitions topic : assignment) {
            Optional<TopicRegistration> known = cluster.image().topic(topic.topicId());
            known.ifPresent(registration -> topic.partitions()
                    .forEach(partition ->
                            assigned.add(new TopicIdPartition(topic.topicId(), registration.name(), partition))));
        }
        reportOwned |= !assigned.equals(owned);
        owned = assigned;
    }

    /** Returns whether the coordinator is waiting for an assignment change to be acknowledged. */
    boolean needsAcknowledgement() {
        return !joined || reportOwned;
    }

    /** Ends the subscription and leaves the group. */
    Future<Void> leave() {
        subscribe(List.of(), Optional.empty());
        inFlightHeartbeat =
                inFlightHeartbeat.transform(heard -> knownToCoordinator ? sendLeave() : Future.succeededFuture());
        return inFlightHeartbeat;
    }

    private Future<Void> sendLeave() {
        knownToCoordinator = false;
        joined = false;
        owned = Set.of();
        reportOwned = true;
        ConsumerGroupHeartbeat goodbye = new ConsumerGroupHeartbeat(
                groupId,
                memberId,
                LEAVING,
                Optional.empty(),
                Optional.empty(),
                -1,
                client,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        return groups.submit(groupId, goodbye).mapEmpty();
    }

    private static List<TopicPartitions> byTopic(Set<TopicIdPartition> places) {
        Map<TopicId, List<Integer>> partitions = new LinkedHashMap<>();
        places.forEach(place -> partitions
                .computeIfAbsent(place.topicId(), id -> new ArrayList<>())
                .add(place.partition()));
        return partitions.entrySet().stream()
                .map(entry -> new TopicPartitions(entry.getKey(), entry.getValue()))
                .toList();
    }
}
