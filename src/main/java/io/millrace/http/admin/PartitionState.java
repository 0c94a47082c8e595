package io.millrace.http.admin;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.http.json.Doc;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ElectionState;
import io.millrace.metadata.PartitionRegistration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The leader and replicas of a partition. Immutable. */
record PartitionState(
        String topic,
        int partition,
        int leader,
        int leaderEpoch,
        int partitionEpoch,
        List<Integer> replicas,
        List<Integer> isr,
        List<Integer> elr,
        List<Integer> adding,
        List<Integer> removing,
        List<Integer> offlineReplicas,
        @Nullable Boolean underReplicated,

        @Doc("Log ends of the replicas, if the partition has no leader") @JsonInclude(NON_NULL) @Nullable
        List<LogEnd> logEnds,

        @JsonInclude(NON_NULL) @Nullable Remote remote,

        @Doc("Present without a quorum. The leader and the ISR are then the last known ones") @JsonInclude(NON_DEFAULT)
        boolean stale) {
    record LogEnd(int broker, int lastEpoch, long endOffset, boolean lostRecords) {}

    record Remote(long startOffset, long endOffset, long segments, long sizeBytes) {}

    static PartitionState of(ClusterImage image, String topic, PartitionRegistration partition, boolean stale) {
        Remote remote = image.topic(topic)
                .flatMap(registered -> image.remoteLogRange(registered.id(), partition.partition()))
                .map(range -> new Remote(range.startOffset(), range.endOffset(), range.segments(), range.sizeBytes()))
                .orElse(null);
        return new PartitionState(
                topic,
                partition.partition(),
                partition.leader(),
                partition.leaderEpoch(),
                partition.partitionEpoch(),
                partition.replicas(),
                partition.isr(),
                partition.elr(),
                partition.adding(),
                partition.removing(),
                image.offlineReplicas(partition),
                stale ? null : isUnderReplicated(partition),
                partition.hasLeader() ? null : logEndsOf(partition.election()),
                remote,
                stale);
    }

    private static List<LogEnd> logEndsOf(ElectionState election) {
        return election.logEnds().stream()
                .map(end -> new LogEnd(
                        end.nodeId(),
                        end.lastEpoch(),
                        end.endOffset(),
                        election.lostLogs().contains(end.nodeId())))
                .toList();
    }

    static boolean isUnderReplicated(PartitionRegistration partition) {
        return partition.isr().size()
                < partition.replicas().size() - partition.adding().size();
    }
}
