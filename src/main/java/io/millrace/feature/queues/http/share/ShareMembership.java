package io.millrace.feature.queues.http.share;

import io.millrace.common.PartitionId;

import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.coordinator.group.command.ShareGroupHeartbeat;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.event.TopicPartitions;
import io.millrace.http.Problems;
import io.millrace.coordinator.group.service.GroupService;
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
    private List<PartitionId> places = List.of();
    private int epoch = ShareGroupHeartbeat.JOINS;
    private boolean changed = true;
    private int intervalMs = 1_000;
    private Future<Void> asked = Future.succeededFuture();

    ShareMembership(GroupService groups, ClusterView cluster, String groupId, String memberId, String name) {
        this.groups = groups;
        this.cluster = cluster;
        this.groupId = groupId;
        this.memberId = memberId;
        this.client = new ClientIdentity(name, "/http");
    }

    String memberId() {
        return memberId;
    }

    List<String> topics() {
        return topics;
    }

    /** Returns the assigned partitions of topics that still exist. */
    List<PartitionId> places() {
        return places.stream()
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
        return epoch != ShareGroupHeartbeat.JOINS;
    }

    /** Returns whether an assignment is expected soon, because there are partitions to assign. */
    boolean awaitsPlaces() {
        return places.isEmpty()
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
        if (asked.isComplete()) {
            asked = ask();
        }
        return asked;
    }

    private Future<Void> ask() {
        boolean said = changed || epoch == ShareGroupHeartbeat.JOINS;
        changed = false;
        ShareGroupHeartbeat heartbeat = new ShareGroupHeartbeat(
                groupId, memberId, epoch, Optional.empty(), client, said ? Optional.of(topics) : Optional.empty());
        return groups.submit(groupId, heartbeat)
                .<Void>map(outcome -> {
                    take(outcome);
                    return null;
                })
                .onFailure(unsure -> changed |= said);
    }

    private void take(Outcome<ShareGroupHeartbeat.Reply> outcome) {
        if (outcome instanceof Outcome.Done<ShareGroupHeartbeat.Reply> done) {
            epoch = done.value().memberEpoch();
            intervalMs = done.value().heartbeatIntervalMs();
            done.value().assignment().ifPresent(assigned -> places = places(assigned));
            return;
        }
        Reason reason =
                ((Outcome.Refused<ShareGroupHeartbeat.Reply>) outcome).refusal().reason();
        if (reason == Reason.UNKNOWN_MEMBER_ID || reason == Reason.FENCED_MEMBER_EPOCH) {
            epoch = ShareGroupHeartbeat.JOINS; // The member was removed from the group, so it rejoins.
            places = List.of();
            return;
        }
        Problems.valueOf(outcome);
    }

    private static List<PartitionId> places(List<TopicPartitions> assigned) {
        return assigned.stream()
                .flatMap(topic ->
                        topic.partitions().stream().map(partition -> new PartitionId(topic.topicId(), partition)))
                .toList();
    }

    Future<Void> leave() {
        asked = asked.transform(heard -> {
            boolean joined = epoch != ShareGroupHeartbeat.JOINS;
            epoch = ShareGroupHeartbeat.JOINS;
            places = List.of();
            return joined
                    ? groups.submit(
                                    groupId,
                                    new ShareGroupHeartbeat(
                                            groupId,
                                            memberId,
                                            ShareGroupHeartbeat.LEAVES,
                                            Optional.empty(),
                                            client,
                                            Optional.empty()))
                            .mapEmpty()
                    : Future.succeededFuture();
        });
        return asked;
    }
}
