package io.millrace.service;

import static io.millrace.common.concurrent.UseCases.await;

import io.millrace.common.KeptLog;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.SkippedMarkers;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.placement.TopicRestorePlan;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.partition.logdir.KeptLogReports;
import java.util.ArrayList;
import java.util.List;

/**
 * The transactions that are open in the logs of a deleted topic, because its drain was incomplete. The restored partitions abort them.
 * Immutable.
 *
 * @param producers the producer IDs of those that are known
 * @param missing a sentence for each partition in which one of them may have been committed
 */
record UndrainedTransactions(List<Long> producers, List<String> missing) {
    /** A step of a use case. */
    static UndrainedTransactions find(
            ClusterImage image, KeptLogReports logs, TopicRegistration deleted, TopicRestorePlan plan) {
        // Without coordinators, the transactions are those of another cluster.
        boolean coordinated = image.topic(InternalTopics.TRANSACTION_STATE).isPresent();
        List<Long> producers = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (KeptLog log : coordinated ? plan.withOpenTransactions() : List.<KeptLog>of()) {
            int index = log.partition().partition();
            PartitionRegistration before = deleted.partitions().get(index);
            PartitionRegistration restored = plan.topic().partitions().get(index);
            SkippedMarkers outcomes = image.deletions().outcomes(deleted.id(), before, restored);
            List<Long> open = await(logs.openTransactions(restored.leader(), log.partition()))
                    .fold(found -> found, error -> List.of());
            List<Long> unknown = open.stream()
                    .filter(producer -> outcomes.find(new SkippedMarkers.Writer(index, producer), log.lastEpoch())
                            .isEmpty())
                    .toList();
            producers.addAll(unknown);
            if (open.isEmpty() || !unknown.isEmpty()) {
                missing.add(plan.topic().name() + "-" + index
                        + ": the deletion could not end the transactions from offset "
                        + log.openTransactionOffset()
                        + ". A restore aborts them in this partition, even if they were committed");
            }
        }
        return new UndrainedTransactions(producers, missing);
    }
}
