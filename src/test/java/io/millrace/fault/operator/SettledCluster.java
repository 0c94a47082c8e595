package io.millrace.fault.operator;

import com.google.common.collect.Maps;
import io.millrace.fault.FaultCluster;
import io.millrace.fault.history.LogBatches;
import io.millrace.testkit.Await;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** The checks after each operator action. They cannot wait for the end of the run, because later actions replace the replicas. Stateless. */
final class SettledCluster {
    private SettledCluster() {}

    /** Waits until every ISR is full, no reassignment is left, and the replicas of the watched topic are equal below the high watermark. */
    static void await(FaultCluster cluster) {
        try (Admin admin = cluster.admin()) {
            List<String> topics = Await.until(
                            "the topics are listed",
                            Operator.PATIENCE,
                            () -> admin.listTopics(new ListTopicsOptions().listInternal(true))
                                    .names()
                                    .get(),
                            any -> true)
                    .stream()
                    .toList();
            Operator.await(
                    cluster,
                    "every partition has a leader and a full ISR",
                    topics,
                    partition ->
                            partition.leaderId() >= 0 && partition.isrNodes().containsAll(partition.replicaNodes()));
            Await.slowlyUntil(
                    "all reassignments have ended",
                    Operator.PATIENCE,
                    () -> admin.listPartitionReassignments()
                            .reassignments()
                            .get()
                            .isEmpty());
            for (int number = 0; number < cluster.partitions(); number++) {
                awaitEqualReplicas(cluster, admin, new TopicPartition(FaultCluster.TOPIC, number));
            }
        }
    }

    /** The high watermark is read once: under load, the newest records are only in the write-ahead log, and the segments never catch up. */
    private static void awaitEqualReplicas(FaultCluster cluster, Admin admin, TopicPartition partition) {
        long highWatermark = Await.until(
                "the high watermark of " + partition + " is known",
                Await.PATIENCE,
                () -> admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                        .partitionResult(partition)
                        .get()
                        .offset(),
                any -> true);
        Await.until(
                "the segments of all replicas of " + partition + " are equal up to offset " + highWatermark,
                Await.PATIENCE,
                () -> differences(cluster, partition, highWatermark),
                List::isEmpty);
    }

    private static List<String> differences(FaultCluster cluster, TopicPartition partition, long highWatermark)
            throws IOException {
        var first = LogBatches.of(cluster.replica(1, partition.toString()));
        if (first.ceilingKey(highWatermark) == null) {
            return List.of("the segments of broker 1 have no batch beyond it");
        }
        List<String> differences = new ArrayList<>();
        for (int broker : cluster.othersThan(1)) {
            var other = LogBatches.of(cluster.replica(broker, partition.toString()));
            var difference = Maps.difference(first.headMap(highWatermark), other.headMap(highWatermark));
            if (!difference.areEqual()) {
                differences.add("broker %s lacks the batches at %s of broker 1, adds %s, and differs at %s"
                        .formatted(
                                broker,
                                difference.entriesOnlyOnLeft().keySet(),
                                difference.entriesOnlyOnRight().keySet(),
                                difference.entriesDiffering().keySet()));
            }
        }
        return List.copyOf(differences);
    }
}
