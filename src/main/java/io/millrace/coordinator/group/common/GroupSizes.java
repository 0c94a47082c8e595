package io.millrace.coordinator.group.common;

import io.millrace.coordinator.HeapSizes;
import io.millrace.coordinator.group.assignor.PartitionSet;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.event.MemberProtocol;
import io.millrace.coordinator.group.event.OpaqueBytes;
import io.millrace.coordinator.group.event.StreamsTopology;
import io.millrace.coordinator.group.streams.task.Tasks;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Estimates the heap size of groups and their members; see {@link HeapSizes}. Stateless. */
public final class GroupSizes {

    /** A group without members, with its entries in the expiry and monitoring schedules and its lag summary. */
    private static final int GROUP = 1_170;

    /**
     * A topic in a group's lag summary. Counted immediately, although the summary is built at the group's next check.
     */
    public static final int TOPIC_IN_SUMMARY = 28;

    /** A member without strings and partitions, with its session timer. */
    private static final int MEMBER = 480;

    /** A pending member ID, with its session timer. */
    private static final int PENDING_MEMBER = 200;

    private static final int SET = 80;
    private static final int TOPIC_IN_SET = 130;
    private static final int PARTITION_IN_SET = 50;

    /** A task in a sorted set or in a map, with its ID and its value. */
    public static final int TASK = 90;

    private static final int TOPOLOGY_PART = 160;

    private GroupSizes() {}

    public static long ofGroup(String groupId) {
        return GROUP + HeapSizes.of(groupId);
    }

    public static long ofPendingMember(String memberId) {
        return PENDING_MEMBER + HeapSizes.of(memberId);
    }

    public static long ofMember(String memberId, Optional<String> instanceId, ClientIdentity client) {
        return MEMBER
                + HeapSizes.of(memberId)
                + (instanceId.isPresent() ? HeapSizes.MAP_ENTRY + HeapSizes.of(instanceId) : 0)
                + HeapSizes.of(client.clientId())
                + HeapSizes.of(client.clientHost());
    }

    public static long ofProtocols(List<MemberProtocol> protocols) {
        long bytes = 0;
        for (MemberProtocol protocol : protocols) {
            bytes += 28 + HeapSizes.of(protocol.name()) + of(protocol.metadata());
        }
        return bytes;
    }

    public static long of(OpaqueBytes bytes) {
        return bytes.sizeBytes() == 0 ? 0 : 36L + bytes.sizeBytes();
    }

    public static long of(PartitionSet partitions) {
        return partitions.isEmpty()
                ? 0
                : SET
                        + (long) partitions.byTopic().size() * TOPIC_IN_SET
                        + (long) partitions.count() * PARTITION_IN_SET;
    }

    public static long of(Tasks tasks) {
        return tasks.isEmpty()
                ? 0
                : 3L * SET
                        + (long) TASK
                                * (tasks.active().size()
                                        + tasks.standby().size()
                                        + tasks.warmup().size());
    }

    public static long of(Map<String, String> strings) {
        long bytes = 0;
        for (Map.Entry<String, String> entry : strings.entrySet()) {
            bytes += HeapSizes.MAP_ENTRY + HeapSizes.of(entry.getKey()) + HeapSizes.of(entry.getValue());
        }
        return bytes;
    }

    /** Counted twice, because the group also holds a plan derived from the topology. */
    public static long of(StreamsTopology topology) {
        long bytes = 0;
        for (StreamsTopology.Subtopology part : topology.subtopologies()) {
            bytes += TOPOLOGY_PART
                    + HeapSizes.of(part.id())
                    + HeapSizes.of(part.sourceTopics())
                    + HeapSizes.of(part.sourcePatterns())
                    + HeapSizes.of(part.repartitionSinks())
                    + ofInternalTopics(part.changelogs())
                    + ofInternalTopics(part.repartitionSources());
            for (StreamsTopology.Copartitioned group : part.copartitioned()) {
                bytes += SET
                        + 20L
                                * (group.sourceTopics().size()
                                        + group.sourcePatterns().size()
                                        + group.repartitionSources().size());
            }
        }
        return 2 * bytes;
    }

    private static long ofInternalTopics(List<StreamsTopology.InternalTopic> topics) {
        return topics.stream()
                .mapToLong(topic -> SET + HeapSizes.of(topic.name()) + of(topic.configs()))
                .sum();
    }
}
