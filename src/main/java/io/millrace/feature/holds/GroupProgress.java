package io.millrace.feature.holds;

import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.command.ViewGroups;
import io.millrace.coordinator.group.command.ViewGroups.GroupView;
import io.millrace.coordinator.group.command.ViewGroups.PartitionView;
import io.millrace.coordinator.group.event.CommittedOffset;
import io.millrace.coordinator.group.monitor.StartOffset;
import io.millrace.coordinator.group.service.ShareProgress;
import io.millrace.feature.BrokerServices;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads from a group's coordinator up to which offsets the group has finished. Thread-safe because it has no mutable state. */
final class GroupProgress {
    private static final Logger log = LoggerFactory.getLogger(GroupProgress.class);
    private static final long TIMEOUT_MS = 3_000;

    private final BrokerServices services;
    private final ShareProgress shares;

    GroupProgress(BrokerServices services, ShareProgress shares) {
        this.services = services;
        this.shares = shares;
    }

    Future<Void> serve() {
        return services.peers().serve(GroupProgressRequest.KIND, this::readLocally);
    }

    /** Returns the first unfinished offset of each partition, omitting those for which it is unknown. Never fails. */
    Future<Map<PartitionId, Long>> read(String groupId, Set<PartitionId> partitions) {
        Outcome<Integer> coordinator =
                services.coordinators().ofKnownGroup(groupId).map(BrokerRegistration::nodeId);
        Future<Outcome<Map<PartitionId, Long>>> response = services.peers()
                .call(
                        coordinator,
                        GroupProgressRequest.KIND,
                        new GroupProgressRequest(groupId, partitions),
                        TIMEOUT_MS);
        return response.map(outcome -> outcome.fold(offsets -> offsets, error -> {
            log.debug(
                    "Group {} holds all expired records, because its offsets are unknown: {}",
                    groupId,
                    error.message());
            return Map.of();
        }));
    }

    private Future<Outcome<Map<PartitionId, Long>>> readLocally(GroupProgressRequest request) {
        return services.groups()
                .submit(request.groupId(), new ViewGroups(List.of(request.groupId())))
                .compose(outcome -> outcome.fold(
                        reply -> offsets(reply.groups().get(0), request.partitions())
                                .map(Outcome::done),
                        error -> Future.succeededFuture(new Outcome.Refused<>(error))));
    }

    /** A group can read a log through its topic and through views. The lowest of these offsets counts, and none may be missing. */
    private Future<Map<PartitionId, Long>> offsets(GroupView group, Set<PartitionId> wanted) {
        ClusterImage image = services.cluster().image();
        List<Future<Map.Entry<PartitionId, Long>>> reads = new ArrayList<>();
        Map<TopicId, Map<Integer, PartitionView>> byTopic = new HashMap<>();
        for (PartitionView partition : group.partitions()) {
            byTopic.computeIfAbsent(partition.topicId(), first -> new HashMap<>())
                    .put(partition.partition().partition(), partition);
        }
        byTopic.forEach((topicId, partitions) -> image.topic(topicId)
                .map(image::logIdOf)
                .ifPresent(logId -> {
                    for (PartitionId id : wanted) {
                        if (id.topicId().equals(logId)) {
                            reads.add(offset(group, partitions.get(id.partition()))
                                    .map(offset -> Map.entry(id, offset)));
                        }
                    }
                }));
        return Future.all(reads).map(done -> {
            Map<PartitionId, Long> offsets = new HashMap<>();
            reads.forEach(
                    read -> offsets.merge(read.result().getKey(), read.result().getValue(), Math::min));
            offsets.values().removeIf(offset -> offset < 0);
            return offsets;
        });
    }

    private Future<Long> offset(GroupView group, @Nullable PartitionView partition) {
        if (partition == null) {
            return Future.succeededFuture(OffsetFetch.NO_OFFSET);
        }
        return group.isShare()
                ? shares.read(
                                group.groupId(),
                                partition.topicId(),
                                partition.partition().partition())
                        .map(start ->
                                start instanceof StartOffset.Shared shared ? shared.offset() : OffsetFetch.NO_OFFSET)
                : Future.succeededFuture(
                        partition.committed().map(CommittedOffset::offset).orElse(OffsetFetch.NO_OFFSET));
    }
}
