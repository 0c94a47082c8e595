package io.millrace.feature.queues.http.dlq;

import io.millrace.common.InternalGroups;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.feature.queues.http.model.RedriveStatus;
import io.millrace.http.Problems;
import io.millrace.http.json.ApiJson;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Stores each topic's latest redrive task as the metadata of a dummy offset commit. The task is thereby replicated and
 * survives a broker failure without needing its own storage format. The end offsets of its plan may not fit into the metadata, so they are added
 * to the offsets that are committed for their partitions. Thread-safe because it has no state of its own.
 */
final class RedriveTaskStore {
    /** This group's coordinator runs the redrives. */
    static final String GROUP = InternalGroups.REDRIVE_TASKS;

    /** An offset beyond the end of any log, so that the group never appears to lag. */
    private static final long NOWHERE = 1L << 60;

    /** Stands for the end offset 0. A task without end offsets commits {@link #NOWHERE} for partition 0. */
    private static final long FIRST_END = NOWHERE + 1;

    private final GroupService groups;
    private final ClusterView cluster;

    RedriveTaskStore(GroupService groups, ClusterView cluster) {
        this.groups = groups.internal();
        this.cluster = cluster;
    }

    Future<Void> write(TopicRegistration topic, RedriveTask task) {
        List<OffsetCommit.PartitionOffset> positions = IntStream.range(
                        0, task.endOffsets().isPresent() ? topic.partitions().size() : 1)
                .mapToObj(partition -> new OffsetCommit.PartitionOffset(
                        topic.id(),
                        new TopicPartition(topic.name(), partition),
                        task.endOffsets()
                                .map(ends -> FIRST_END + Math.min(NOWHERE, ends.getOrDefault(partition, 0L)))
                                .orElse(NOWHERE),
                        -1,
                        partition == 0 ? ApiJson.text(task.status()) : ""))
                .toList();
        OffsetCommit commit = new OffsetCommit(GROUP, "", Optional.empty(), -1, Optional.empty(), true, positions);
        return groups.submit(GROUP, commit).map(outcome -> {
            Problems.valueOf(outcome).partitions().forEach(partition -> Problems.throwIfPresent(partition.error()));
            return null;
        });
    }

    /** Returns each topic's latest redrive task, or an error while this broker does not serve as the coordinator. */
    Future<Outcome<Map<TopicRegistration, RedriveTask>>> all() {
        OffsetFetch fetch = new OffsetFetch(GROUP, Optional.empty(), -1, false, Optional.empty());
        return groups.submit(GROUP, fetch)
                .map(outcome -> outcome instanceof Outcome.Refused<OffsetFetch.Reply> refused
                                && refused.error().reason() == OperationError.Reason.GROUP_ID_NOT_FOUND
                        ? Outcome.done(Map.of())
                        : outcome.map(this::tasks));
    }

    private Map<TopicRegistration, RedriveTask> tasks(OffsetFetch.Reply reply) {
        Map<TopicRegistration, RedriveTask> tasks = new HashMap<>();
        reply.offsets()
                .forEach(position -> cluster.image()
                        .topic(position.partition().topic())
                        .filter(topic -> !position.metadata().isEmpty())
                        .ifPresent(topic -> tasks.put(
                                topic,
                                RedriveTask.of(
                                        ApiJson.read(Buffer.buffer(position.metadata()), RedriveStatus.class),
                                        endOffsets(position, reply)))));
        return tasks;
    }

    private static Optional<Map<Integer, Long>> endOffsets(OffsetFetch.FetchedOffset task, OffsetFetch.Reply reply) {
        return task.offset() < FIRST_END
                ? Optional.empty()
                : Optional.of(reply.offsets().stream()
                        .filter(position -> position.partition()
                                .topic()
                                .equals(task.partition().topic()))
                        .collect(Collectors.toMap(
                                position -> position.partition().partition(),
                                position -> position.offset() - FIRST_END)));
    }
}
