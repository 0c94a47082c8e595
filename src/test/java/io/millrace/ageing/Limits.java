package io.millrace.ageing;

import static io.millrace.ageing.Activity.require;

import io.millrace.metadata.quorum.MetadataLogState;
import io.millrace.testkit.Await;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.ResourceUse;
import io.millrace.testkit.WireClient;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Drives the counters of the {@link PreparedDirectory} across their limits. Owned by one thread. */
final class Limits {
    private static final int BATCHES = 8;
    private static final int RECORDS_PER_BATCH = 3;

    private final AgeingCluster cluster;

    Limits(AgeingCluster cluster) {
        this.cluster = cluster;
    }

    /** Writes beyond the largest byte position and the largest relative offset of a segment, and deletes those topics. */
    void crossSegmentLimits() throws Exception {
        for (TopicPartition partition : List.of(PreparedDirectory.LARGE, PreparedDirectory.WIDE)) {
            List<String> values = IntStream.range(0, 40)
                    .mapToObj(index -> (index + " ").repeat(1_000))
                    .toList();
            List<Long> offsets = new ArrayList<>();
            try (var producer = Clients.producer(cluster.bootstrap(), Map.of("linger.ms", 0));
                    var consumer = Clients.consumer(cluster.bootstrap(), Map.of())) {
                for (String value : values) {
                    offsets.add(producer.send(new ProducerRecord<>(partition.topic(), "key" + offsets.size(), value))
                            .get()
                            .offset());
                }
                consumer.assign(List.of(partition));
                consumer.seek(partition, offsets.get(0));
                require(
                        "the records of " + partition,
                        ClientSession.poll(consumer, values.size()).stream()
                                .map(ConsumerRecord::value)
                                .toList(),
                        values);
            }
            for (FatJarNode node : cluster.nodes()) {
                Await.until(
                        partition + " has rolled",
                        () -> ResourceUse.tree(node.logDir()
                                                .resolve(partition.toString())
                                                .toFile())
                                        .filter(file -> file.getName().endsWith(".log"))
                                        .count()
                                > 1);
            }
            Activity.retry(partition + " is deleted", () -> {
                if (cluster.admin().listTopics().names().get().contains(partition.topic())) {
                    cluster.admin()
                            .deleteTopics(List.of(partition.topic()))
                            .all()
                            .get();
                }
            });
        }
    }

    /** Sends each batch twice, with sequence numbers that wrap around inside a batch. The Java client cannot start that high. */
    void crossSequenceLimit() throws Exception {
        TopicPartition partition = new TopicPartition(HttpClients.TOPIC, 0);
        try (var producer = Clients.producer(cluster.bootstrap(), Map.of())) {
            long offset = producer.send(new ProducerRecord<>(partition.topic(), "0"))
                            .get()
                            .offset()
                    + 1;
            int sequence = Integer.MAX_VALUE - BATCHES / 2 * RECORDS_PER_BATCH + 2;
            for (int batch = 0; batch < BATCHES; batch++) {
                SimpleRecord[] records = new SimpleRecord[RECORDS_PER_BATCH];
                Arrays.fill(records, new SimpleRecord(cluster.clock().nowMs(), new byte[] {'0'}));
                MemoryRecords bytes = MemoryRecords.withIdempotentRecords(
                        Compression.NONE, PreparedDirectory.UNUSED_PRODUCER_ID, (short) 0, sequence, records);
                require("the offset of sequence " + sequence, produce(partition, bytes), offset);
                require("the offset of the retry of sequence " + sequence, produce(partition, bytes), offset);
                offset += RECORDS_PER_BATCH;
                sequence = DefaultRecordBatch.incrementSequence(sequence, RECORDS_PER_BATCH);
            }
        }
    }

    private long produce(TopicPartition partition, MemoryRecords batch) {
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(partition.topic())
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData().setRecords(batch))));
        return Await.until(
                        "a batch is accepted",
                        Await.PATIENCE,
                        () -> {
                            int leader = cluster.metadata(1)
                                    .state()
                                    .image()
                                    .topic(partition.topic())
                                    .orElseThrow()
                                    .leaders()
                                    .get(0);
                            try (WireClient wire = cluster.node(leader).wire()) {
                                return ((ProduceResponseData) wire.ask(ApiKeys.PRODUCE, 9, request))
                                        .responses()
                                        .iterator()
                                        .next()
                                        .partitionResponses()
                                        .get(0);
                            }
                        },
                        response -> response.errorCode() == 0)
                .baseOffset();
    }

    /** Returns whether each counter that the activities advance has crossed its limit. */
    Map<String, Boolean> crossed(CheckedRecords records, LastingGroups groups) throws Exception {
        TransactionDescription lasting = cluster.admin()
                .describeTransactions(List.of(Transactions.LASTING_ID))
                .description(Transactions.LASTING_ID)
                .get();
        Map<String, Boolean> crossed = new LinkedHashMap<>();
        crossed.put("offsets", records.promise().endOffset() > Integer.MAX_VALUE);
        crossed.put("producer epoch", lasting.producerId() != PreparedDirectory.LASTING_PRODUCER_ID);
        crossed.put(
                "producer IDs",
                cluster.admin().listTransactions().all().get().stream()
                        .anyMatch(listed -> listed.producerId() > Integer.MAX_VALUE));
        for (String group : List.of(LastingGroups.CLASSIC, LastingGroups.CONSUMER, LastingGroups.SHARE)) {
            crossed.put(group + " group epoch", groups.hasWrapped(group));
        }
        if (cluster.size() > 1) {
            MetadataLogState metadata = cluster.metadata(1);
            crossed.put("quorum term", metadata.last().term() > Integer.MAX_VALUE);
            crossed.put(
                    "partition epochs",
                    metadata.state().image().topic(Disruptions.ELECTED).orElseThrow().partitions().stream()
                            .allMatch(partition -> hasWrapped(partition.partitionEpoch())));
        }
        return crossed;
    }

    private static boolean hasWrapped(int epoch) {
        return epoch > 0 && epoch < Integer.MAX_VALUE / 2;
    }
}
