package io.millrace.feature.queues.service;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.coordinator.group.command.ShareGroupHeartbeat;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.event.TopicPartitions;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.service.hosted.ConsumerException;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * One share consumer's group membership: joins, sends heartbeats, accepts assignments and leaves. Owned by the hub's
 * context.
 */
final class ShareMembership {
    private final GroupService groups;
    private final ClusterView cluster;
    private final String groupId;
    private final String memberId;
    private final ClientIdentity client;
    private List<String> topics = List.of();
    private List<PartitionId> assignment = List.of();
    private int epoch = ShareGroupHeartbeat.JOIN_EPOCH;
    private boolean changed = true;
    private int intervalMs = 1_000;
    private Future<Void> lastHeartbeat = Future.succeededFuture();

    ShareMembership(GroupService groups, ClusterView cluster, String groupId, String memberId, String name) {
        this.groups = groups;
        this.cluster = cluster;
        this.groupId = groupId;
        this.memberId = memberId;
        this.client = ClientIdentity.ofHttp(name);
    }

    List<String> topics() {
        return topics;
    }

    /** Returns the assigned partitions of topics that still exist. */
    List<PartitionId> assignment() {
        return assignment.stream()
                .filter(place -> cluster.image().topic(place.topicId()).isPresent())
                .toList();
    }

    String topic(PartitionId place) {
        return cluster.image()
                .topic(place.topicId())
                .map(TopicRegistration::name)
                .orElse("");
    }

    boolean joined() {
        return epoch != ShareGroupHeartbeat.JOIN_EPOCH;
    }

    /** Returns whether an assignment is expected soon, because there are partitions to assign. */
    boolean awaitsAssignment() {
        return assignment.isEmpty()
                && topics.stream()
                        .anyMatch(topic -> cluster.image().topic(topic).isPresent());
    }

    int intervalMs() {
        return intervalMs;
    }

    void subscribe(List<String> names) {
        topics = List.copyOf(names);
        changed = true;
    }

    /** Sends a heartbeat. Heartbeats are sent sequentially. */
    Future<Void> heartbeat() {
        if (!joined() && topics.isEmpty()) {
            return Future.succeededFuture(); // A poll that outlasts its subscription must not rejoin.
        }
        if (lastHeartbeat.isComplete()) {
            lastHeartbeat = sendHeartbeat();
        }
        return lastHeartbeat;
    }

    private Future<Void> sendHeartbeat() {
        boolean said = changed || epoch == ShareGroupHeartbeat.JOIN_EPOCH;
        changed = false;
        ShareGroupHeartbeat heartbeat = new ShareGroupHeartbeat(
                groupId, memberId, epoch, Optional.empty(), client, said ? Optional.of(topics) : Optional.empty());
        return groups.submit(groupId, heartbeat)
                .<Void>map(outcome -> {
                    onHeartbeatResponse(outcome);
                    return null;
                })
                .onFailure(unsure -> changed |= said);
    }

    private void onHeartbeatResponse(Outcome<ShareGroupHeartbeat.Reply> outcome) {
        if (outcome instanceof Outcome.Done<ShareGroupHeartbeat.Reply> done) {
            epoch = done.value().memberEpoch();
            intervalMs = done.value().heartbeatIntervalMs();
            done.value().assignment().ifPresent(assigned -> assignment = assignment(assigned));
            return;
        }
        Reason reason = outcome.error().reason();
        if (reason == Reason.UNKNOWN_MEMBER_ID
                || reason == Reason.FENCED_MEMBER_EPOCH
                || (joined() && reason == Reason.GROUP_ID_NOT_FOUND)) {
            epoch = ShareGroupHeartbeat.JOIN_EPOCH; // The member was removed from the group, so it rejoins.
            assignment = List.of();
            return;
        }
        ConsumerException.valueOf(outcome);
    }

    private static List<PartitionId> assignment(List<TopicPartitions> assigned) {
        return assigned.stream()
                .flatMap(topic ->
                        topic.partitions().stream().map(partition -> new PartitionId(topic.topicId(), partition)))
                .toList();
    }

    Future<Void> leave() {
        lastHeartbeat = lastHeartbeat.transform(heard -> {
            boolean joined = epoch != ShareGroupHeartbeat.JOIN_EPOCH;
            epoch = ShareGroupHeartbeat.JOIN_EPOCH;
            assignment = List.of();
            return joined
                    ? groups.submit(
                                    groupId,
                                    new ShareGroupHeartbeat(
                                            groupId,
                                            memberId,
                                            ShareGroupHeartbeat.LEAVE_EPOCH,
                                            Optional.empty(),
                                            client,
                                            Optional.empty()))
                            .mapEmpty()
                    : Future.succeededFuture();
        });
        return lastHeartbeat;
    }
}
