package io.millrace.interop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.WireClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where the broker cannot know what happened around the deletion of a topic, a send or the restore fails. */
class UndeleteInDoubtIT {
    private static final String RESTORE = "/admin/deleted-topics/orders/restore";
    private static final long TIMESTAMP_MS = System.currentTimeMillis();

    /** Makes each record fill a batch. */
    private static final String PADDING = " ".repeat(200);

    @TempDir
    Path home;

    @Test
    void batchesThatMayBeRetriesOrNewRecordsFailAndTheProducerContinues() throws Exception {
        try (FatJarNode node = new FatJarNode(home, Map.of())) {
            node.start();
            HttpProbe http = new HttpProbe(node.http());
            try (Admin admin = Clients.admin(node.bootstrap());
                    KafkaProducer<String, String> producer =
                            Clients.producer(node.bootstrap(), Map.of("batch.size", "0"))) {
                create(admin, "orders");
                create(admin, "other");
                send(producer, "other", "shows the producer ID").get();
                TopicPartition other = new TopicPartition("other", 0);
                ProducerState identity = admin.describeProducers(List.of(other))
                        .partitionResult(other)
                        .get()
                        .activeProducers()
                        .get(0);
                writeAs(node, identity, 0, "first");
                writeAs(node, identity, 1, "second");
                admin.deleteTopics(List.of("orders")).all().get();
                assertThat(http.post(RESTORE, "{}").status()).isEqualTo(200);

                List<Future<RecordMetadata>> equal =
                        List.of(send(producer, "orders", "first"), send(producer, "orders", "second"));
                Future<RecordMetadata> third = send(producer, "orders", "third");

                for (Future<RecordMetadata> sent : equal) {
                    assertThatThrownBy(sent::get)
                            .hasCauseInstanceOf(InvalidRecordException.class)
                            .hasMessageContaining("cannot tell whether it is a retry");
                }
                assertThat(third.get().offset()).isEqualTo(2);
            }
        }
    }

    @Test
    void aRestoreThatMayAbortACommittedTransactionNeedsConsent() throws Exception {
        try (FatJarNode node = new FatJarNode(
                home, Map.of("transaction.state.log.num.partitions", "1", "heap.metadata.max.bytes", "1"))) {
            node.start();
            HttpProbe http = new HttpProbe(node.http());
            try (Admin admin = Clients.admin(node.bootstrap())) {
                create(admin, "orders");
                OldProtocolProducer replaced = new OldProtocolProducer(node, "replaced", "orders").send("replaced");
                OldProtocolProducer known = new OldProtocolProducer(node, "known", "orders").send("known");
                admin.deleteTopics(List.of("orders")).all().get();
                assertThat(List.of(replaced.end(true), known.end(true))).containsOnly(Errors.NONE);
                Await.until(
                        "both transactions are complete",
                        () -> admin.listTransactions().all().get().stream()
                                .allMatch(listed -> listed.state().name().startsWith("COMPLETE")));
                admin.fenceProducers(List.of("replaced")).all().get();
            }

            HttpProbe.Answer rejected = http.post(RESTORE, "{}");
            HttpProbe.Answer allowed = http.post(RESTORE + "?allow_missing=true", "{}");

            assertThat(rejected.status()).isEqualTo(409);
            assertThat(rejected.body()).contains("orders-0", "even if they were committed", "--allow-missing");
            assertThat(allowed.body())
                    .contains(
                            "offset 0 was open at the deletion, and has been aborted in this partition, without a recorded outcome",
                            "offset 1 was open at the deletion, and has been committed");
            Await.untilAsserted(
                    "the limit is logged once, and so is the abort",
                    () -> assertThat(node.story())
                            .containsOnlyOnce("No more transaction outcomes")
                            .containsPattern("WARN.*without a recorded outcome"));
        }
    }

    private static Future<RecordMetadata> send(KafkaProducer<String, String> producer, String topic, String value) {
        return producer.send(new ProducerRecord<>(topic, 0, TIMESTAMP_MS, null, value + PADDING));
    }

    /** Stores a batch of which the producer knows nothing, as if it had missed the response or started its sequence again. */
    private static void writeAs(FatJarNode node, ProducerState producer, int sequence, String value) {
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(60_000);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName("orders")
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setRecords(MemoryRecords.withIdempotentRecords(
                                        Compression.NONE,
                                        producer.producerId(),
                                        (short) producer.producerEpoch(),
                                        sequence,
                                        new SimpleRecord(TIMESTAMP_MS, (value + PADDING).getBytes(UTF_8)))))));
        try (WireClient wire = node.wire()) {
            wire.ask(ApiKeys.PRODUCE, 9, request);
        }
    }

    private static void create(Admin admin, String topic) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
    }
}
