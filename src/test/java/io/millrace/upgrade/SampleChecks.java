package io.millrace.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.testkit.Await;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InstalledFeatures;
import io.millrace.testkit.TableReader;
import io.millrace.testkit.WireClient;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Checks the content that {@link SampleWriter} has written. Some checks add to it, so each runs once. Stateless. */
final class SampleChecks {
    private SampleChecks() {}

    static void checkSmallWrites(FatJarNode node) {
        assertThat(CommittedReader.read(node.bootstrap(), "busy", Sample.BUSY_PARTITIONS))
                .containsExactlyInAnyOrderElementsOf(IntStream.range(0, Sample.BUSY_PARTITIONS * Sample.BUSY_RECORDS)
                        .mapToObj(record -> "busy-" + record % Sample.BUSY_RECORDS)
                        .toList());
    }

    static void checkView(ClientSession session) throws Exception {
        assertThat(session.read("cards-eu", 0, 2))
                .map(record -> record.offset() + " " + record.value())
                .containsExactly("0 {\"number\":\"***\"}", "2 {\"number\":\"***\"}");
        assertThat(committed(session, "billing", "cards-eu").offset()).isEqualTo(1);
    }

    /** The record that fell due after the crash is delivered, unless the clock of this machine is before that. */
    static void checkSchedules(FatJarNode node, Instant overdueAt) {
        HttpProbe http = new HttpProbe(node.http());
        Await.until(
                "the pending record is canceled",
                () -> http.delete("/admin/schedules/later?id=pending").status() / 100 == 2);
        assertThat(http.delete("/admin/schedules/later?id=canceled").status()).isEqualTo(404);
        List<String> due = Instant.now().isAfter(overdueAt) ? List.of("delivered", "overdue") : List.of("delivered");
        Await.untilAsserted(
                "the due records are delivered once",
                () -> assertThat(CommittedReader.read(node.bootstrap(), "reminders", 1))
                        .isEqualTo(due));
    }

    static void checkTieredTopic(ClientSession session, int records) {
        assertThat(values(session, "orders", records))
                .isEqualTo(IntStream.range(0, records)
                        .mapToObj(Sample::tieredValue)
                        .toList());
    }

    /** Compacted topics, including the internal ones. */
    static void checkBackedUpContent(FatJarNode node, ClientSession session) throws Exception {
        assertThat(session.read("stock", 0, 9))
                .map(record -> record.key() + "=" + record.value())
                .containsExactly("a=a1", "b=b1", "c=c1", "d=d1", "e=e1", "f=f1", "a=a2", "b=null", "e=null");
        assertThat(CommittedReader.read(node.bootstrap(), "payments", 1)).containsExactly("first", "last");
        assertThat(committed(session, "billing", "orders")).isEqualTo(new OffsetAndMetadata(2, "note"));
        if (InstalledFeatures.contains("schemas")) {
            assertThat(new HttpProbe(node.http())
                            .get("/subjects/sales-value/versions/1")
                            .json()
                            .getString("schema"))
                    .isEqualTo(Sample.SCHEMA);
        }
        assertThat(payer(session).state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
        assertThat(session.admin()
                        .listGroups(ListGroupsOptions.forStreamsGroups())
                        .all()
                        .get())
                .map(GroupListing::groupId)
                .containsExactly("counter");
        assertThat(session.admin()
                        .describeStreamsGroups(List.of("counter"))
                        .all()
                        .get()
                        .get("counter")
                        .subtopologies())
                .singleElement()
                .satisfies(
                        part -> assertThat(part.stateChangelogTopics()).containsOnlyKeys("counter-counts-changelog"));
        assertThat(session.read("counter-counts-changelog", 0, 2))
                .map(ConsumerRecord::key)
                .contains("mill", "race");
    }

    /** A retry of the last batch gets the offset that it got before, and is not appended again. */
    static void checkIdempotentProducer(FatJarNode node, ClientSession session) throws Exception {
        TopicPartition clicks = new TopicPartition("clicks", 0);
        ProducerState producer = session.admin()
                .describeProducers(List.of(clicks))
                .partitionResult(clicks)
                .get()
                .activeProducers()
                .get(0);
        MemoryRecords retry = MemoryRecords.withIdempotentRecords(
                Compression.NONE,
                producer.producerId(),
                (short) producer.producerEpoch(),
                2,
                new SimpleRecord(Sample.FAR_FUTURE_MS, new byte[1]));
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(60_000);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName("clicks")
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData().setRecords(retry))));
        try (WireClient wire = node.wire()) {
            ProduceResponseData response = (ProduceResponseData) wire.ask(ApiKeys.PRODUCE, 9, request);
            assertThat(response.responses().iterator().next().partitionResponses())
                    .map(ProduceResponseData.PartitionProduceResponse::baseOffset)
                    .containsExactly(2L);
        }
        assertThat(values(session, "clicks", 3)).containsExactly("c0", "c1", "c2");
    }

    static void checkTransactionalProducer(ClientSession session, boolean idsWereSkipped) throws Exception {
        TransactionDescription before = payer(session);
        KafkaProducer<String, String> producer = session.producer(Map.of("transactional.id", "payer"));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("payments", "new", "new")).get();
        producer.commitTransaction();

        // A mirror link moves to another range of producer IDs, as does a copy of a directory of 0.4.
        if (idsWereSkipped) {
            assertThat(payer(session).producerId())
                    .isGreaterThan(Math.max(before.producerId(), MirrorLink.PRODUCER_ID_RANGE_SIZE));
        } else {
            assertThat(payer(session).producerId()).isEqualTo(before.producerId());
            assertThat(payer(session).producerEpoch()).isGreaterThan(before.producerEpoch());
        }
        Await.untilAsserted(
                "the commit marker is written",
                () -> assertThat(CommittedReader.read(session.bootstrap(), "payments", 1))
                        .containsExactly("first", "last", "new"));
    }

    /** A build without mirroring keeps the mirror topic, read-only, and no longer replicates it. */
    static void checkMirror(FatJarNode source, ClientSession session) throws Exception {
        assertThat(values(session, "events", 3)).containsExactly("e0", "e1", "e2");
        if (InstalledFeatures.contains("mirror")) {
            try (ClientSession east = new ClientSession(source)) {
                east.producer(Map.of())
                        .send(new ProducerRecord<>("events", "e3"))
                        .get();
            }

            assertThat(values(session, "events", 4)).containsExactly("e0", "e1", "e2", "e3");
        }
        assertThat(committed(session, "auditor", "events").offset()).isEqualTo(2);
        assertThat(ClientSession.refusal(session.producer(Map.of()).send(new ProducerRecord<>("events", "local"))))
                .isInstanceOf(PolicyViolationException.class);
    }

    /** The tables are read as they were written, and an update finds the row in the old files. */
    static void checkTables(TableReader reader, ClientSession session) throws Exception {
        assertThat(reader.rows("sales"))
                .map(row -> row.substring(row.indexOf("city=")))
                .containsExactlyInAnyOrder(
                        "city=Oslo|amount=1", "city=Oslo|amount=2", "city=Oslo|amount=3", "city=Oslo|amount=4");
        assertThat(stock(reader)).containsExactly("a2", "c1", "d1", "f1");

        session.producer(Map.of())
                .send(new ProducerRecord<>("stock", "c", "c2"))
                .get();

        Await.untilAsserted(
                "the table has the update", () -> assertThat(stock(reader)).containsExactly("a2", "c2", "d1", "f1"));
    }

    /** Without the position column that Iceberg's reader adds to apply delete files. */
    private static List<String> stock(TableReader reader) throws Exception {
        return reader.values("stock").stream()
                .map(row -> row.replaceFirst("\\|_pos=.*", ""))
                .toList();
    }

    private static TransactionDescription payer(ClientSession session) throws Exception {
        return session.admin()
                .describeTransactions(List.of("payer"))
                .description("payer")
                .get();
    }

    static OffsetAndMetadata committed(ClientSession session, String group, String topic) throws Exception {
        return session.admin()
                .listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(new TopicPartition(topic, 0));
    }

    private static List<String> values(ClientSession session, String topic, int count) {
        return session.read(topic, 0, count).stream().map(ConsumerRecord::value).toList();
    }
}
