package io.millrace.metadata.balance;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicPartition;
import java.util.List;

/**
 * One change to a partition. Immutable. It is valid only while the partition's replicas are still {@code before} and no
 * reassignment is in progress.
 *
 * @param from the broker that gives up the leadership or the replica
 * @param to the broker that receives it
 * @param before the replicas that the plan is based on
 * @param after the replicas to assign, preferred leader first
 * @param bytes the estimated amount of data to replicate; 0 for a leader move
 * @param explanation why the move is made, with the measured values; it names no topic
 */
public record Move(
        PartitionId id,
        String topic,
        Kind kind,
        int from,
        int to,
        List<Integer> before,
        List<Integer> after,
        long bytes,
        Reason reason,
        String explanation) {
    public Move {
        before = List.copyOf(before);
        after = List.copyOf(after);
    }

    public TopicPartition partition() {
        return new TopicPartition(topic, id.partition());
    }

    /** What moves. */
    public enum Kind {
        /** The replicas are reordered, and the new preferred leader is elected. */
        LEADER,
        /** One replica is reassigned to another broker. */
        REPLICA
    }

    /** Why a move is made, most urgent first. */
    public enum Reason {
        /** The source has been down for longer than the delay. */
        BROKER_DOWN,
        /** The source's log directory went above the upper bound and is not yet below the lower one. */
        DISK_FULL,
        /** Another replica is in the source's rack. */
        SAME_RACK,
        /** The source's log directory is cordoned. */
        CORDONED,
        /** The source has too many of the topic's replicas. */
        TOPIC_SPREAD,
        /** The source's disks are fuller than the target's. */
        DISK_USAGE,
        /** The source's replicas receive more data than the target's. */
        REPLICA_LOAD,

        /** The source has more replicas than the target. */
        REPLICA_COUNT,
        /** The partition alone has more traffic than an average broker, and the target has less other traffic. */
        HOT_LEADER,
        /** The source's leaders have more traffic than the target's. */
        LEADER_LOAD,
        /** The source leads more partitions than the target. */
        LEADER_COUNT;

        /** Returns whether the move is also made in mode {@link BalanceSettings.Mode#MUST}. */
        public boolean required() {
            return compareTo(CORDONED) <= 0;
        }
    }
}
