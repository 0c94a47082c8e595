package io.millrace.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.WireClient;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A deletion settles the producers and the transactions of a topic, so that its restore has nothing to guess. */
class DeletionDrainIT {
    private static FatJarNode node;
    private static HttpProbe http;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path home) throws Exception {
        node = new FatJarNode(
                home, Map.of("transaction.state.log.num.partitions", "1", "offsets.topic.num.partitions", "1"));
        node.start();
        http = new HttpProbe(node.http());
        admin = Clients.admin(node.bootstrap());
    }

    @AfterAll
    static void stop() throws Exception {
        admin.close();
        node.close();
    }

    @Test
    void aDeletionAbortsTheOpenTransactionsInAllTheirTopics() throws Exception {
        create("payments");
        create("ledger");
        OldProtocolProducer old = new OldProtocolProducer(node, "old", "payments").send("committed");
        assertThat(old.end(true)).isEqualTo(Errors.NONE);
        old.send("open");
        try (KafkaProducer<String, String> producer =
                Clients.producer(node.bootstrap(), Map.of("transactional.id", "new"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("payments", "open")).get();
            producer.send(new ProducerRecord<>("ledger", "open")).get();

            delete("payments");

            assertThat(old.end(true)).isEqualTo(Errors.PRODUCER_FENCED);
            assertThatThrownBy(producer::commitTransaction).isInstanceOf(ProducerFencedException.class);
        }
        assertThat(restore("payments", "").body()).contains("\"missing\":[]");
        assertThat(read("payments")).containsExactly("committed");
        assertThat(read("ledger")).isEmpty();
    }

    @Test
    void aDeletionAbortsTheTransactionsThatHaveOffsetsOfTheTopicOrOfItsViews() throws Exception {
        create("requests");
        create("invoices");
        admin.createTopics(List.of(new NewTopic("requests-view", Optional.empty(), Optional.empty())
                        .configs(Map.of("view.of", "requests"))))
                .all()
                .get();
        OldProtocolProducer old = new OldProtocolProducer(node, "old-billing", "invoices").send("committed");
        old.sendOffset("billing", "requests", 1);
        assertThat(old.end(true)).isEqualTo(Errors.NONE);
        old.send("open").sendOffset("billing", "requests", 2);
        OldProtocolProducer unrelated = new OldProtocolProducer(node, "unrelated", "invoices").send("unrelated");
        unrelated.sendOffset("audit", "invoices", 1);
        try (KafkaProducer<String, String> producer =
                        Clients.producer(node.bootstrap(), Map.of("transactional.id", "new-billing"));
                KafkaConsumer<String, String> consumer =
                        Clients.consumer(node.bootstrap(), Map.of("group.id", "billing"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("invoices", "open")).get();
            producer.sendOffsetsToTransaction(
                    Map.of(new TopicPartition("requests-view", 0), new OffsetAndMetadata(2)), consumer.groupMetadata());
            String plan = http.delete("/admin/topics/requests?dry_run=true").body();

            delete("requests");

            assertThat(plan).contains("2 open transactions", "old-billing", "new-billing");
            assertThat(old.end(true)).isEqualTo(Errors.PRODUCER_FENCED);
            assertThatThrownBy(producer::commitTransaction).isInstanceOf(ProducerFencedException.class);
        }
        assertThat(unrelated.end(true)).isEqualTo(Errors.NONE);
        restore("requests", "?as=requests-before");
        assertThat(read("invoices")).containsExactly("committed", "unrelated");
        assertThat(admin.listConsumerGroupOffsets("billing")
                        .partitionsToOffsetAndMetadata()
                        .get())
                .isEqualTo(Map.of(new TopicPartition("requests-before", 0), new OffsetAndMetadata(1)));
    }

    @Test
    void aPurgeAbortsEvenTheTransactionsThatTheLogDoesNotKnow() throws Exception {
        create("drafts");
        create("letters");
        OldProtocolProducer forgotten = new OldProtocolProducer(node, "forgotten", "drafts").send("open");
        admin.deleteRecords(Map.of(new TopicPartition("drafts", 0), RecordsToDelete.beforeOffset(1)))
                .all()
                .get();
        OldProtocolProducer beginner = new OldProtocolProducer(node, "beginner", "drafts");
        beginner.addPartition();
        OldProtocolProducer reader = new OldProtocolProducer(node, "reader", "letters").send("open");
        reader.sendOffset("editors", "drafts", 1);

        http.delete("/admin/topics/drafts?purge=true&dry_run=false");

        assertThat(List.of(forgotten.end(true), beginner.end(true), reader.end(true)))
                .containsOnly(Errors.PRODUCER_FENCED);
        assertThat(read("letters")).isEmpty();
    }

    @Test
    void aCoordinatorThatCannotAbortDoesNotBlockTheDeletionAndTheRestoreNeedsConsent(@TempDir Path home)
            throws Exception {
        try (FatJarNode own = new FatJarNode(home, Map.of("transaction.state.log.num.partitions", "1"))) {
            own.start();
            HttpProbe ownHttp = new HttpProbe(own.http());
            try (Admin ownAdmin = Clients.admin(own.bootstrap())) {
                ownAdmin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                        .all()
                        .get();
                new OldProtocolProducer(own, "stuck", "orders").send("open");
                ConfigResource states = new ConfigResource(ConfigResource.Type.TOPIC, "__transaction_state");
                AlterConfigOp unprotect = new AlterConfigOp(
                        new ConfigEntry("state.protection.enable", "false"), AlterConfigOp.OpType.SET);
                ownAdmin.incrementalAlterConfigs(Map.of(states, List.of(unprotect)))
                        .all()
                        .get();
                ownAdmin.deleteTopics(List.of(states.name())).all().get();
                ownAdmin.fenceProducers(List.of("another")).all().get();

                // The drain takes at most half of the request's timeout.
                try (WireClient wire = own.wire()) {
                    wire.ask(
                            ApiKeys.DELETE_TOPICS,
                            4,
                            new DeleteTopicsRequestData()
                                    .setTopicNames(List.of("orders"))
                                    .setTimeoutMs(8_000));
                }
            }

            HttpProbe.Answer rejected = ownHttp.post("/admin/deleted-topics/orders/restore", "{}");
            HttpProbe.Answer allowed = ownHttp.post("/admin/deleted-topics/orders/restore?allow_missing=true", "{}");

            assertThat(rejected.status()).isEqualTo(409);
            assertThat(rejected.body()).contains("orders-0", "even if they were committed", "--allow-missing");
            assertThat(allowed.body()).contains("could not end the transactions from offset 0");
            assertThat(read(own, "orders")).isEmpty();
        }
    }

    @Test
    void aTopicUnderANewNameHasANewIdAndTakesNoRecordsOfTheOldName() throws Exception {
        create("orders");
        Uuid before = idOf("orders");
        try (KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of());
                KafkaConsumer<String, String> member = Clients.consumer(
                        node.bootstrap(),
                        Map.of("group.id", "readers", "group.protocol", "consumer", "auto.offset.reset", "earliest"))) {
            producer.send(new ProducerRecord<>("orders", "old")).get();
            delete("orders");
            create("orders");

            String restored = restore("orders", "?as=orders-before").body();

            producer.send(new ProducerRecord<>("orders", "new")).get();
            producer.send(new ProducerRecord<>("orders-before", "added")).get();
            assertThat(idOf("orders-before")).isNotEqualTo(before);
            assertThat(List.of(restored, http.get("/admin/topics/orders-before").body()))
                    .allMatch(body -> body.contains(idOf("orders-before").toString()));
            member.subscribe(List.of("orders-before"));
            Await.until(
                    "the group reads the new topic",
                    () -> !member.poll(Duration.ofMillis(100)).isEmpty());
            member.commitSync();
        }
        assertThat(read("orders")).containsExactly("new");
        assertThat(read("orders-before")).containsExactly("old", "added");
        assertThatThrownBy(admin.deleteTopics(TopicCollection.ofTopicIds(List.of(before)))
                        .all()::get)
                .hasCauseInstanceOf(UnknownTopicIdException.class);
        admin.deleteTopics(TopicCollection.ofTopicIds(List.of(idOf("orders-before"))))
                .all()
                .get();
    }

    @Test
    void queueStateFailedJobsAndViewsFollowATopicToItsNewName() throws Exception {
        create("jobs");
        admin.createTopics(List.of(new NewTopic("jobs-view", Optional.empty(), Optional.empty())
                        .configs(Map.of("view.of", "jobs"))))
                .all()
                .get();
        admin.alterConsumerGroupOffsets("viewers", Map.of(new TopicPartition("jobs-view", 0), new OffsetAndMetadata(1)))
                .all()
                .get();
        http.produceNumbers("jobs", 0, 3);
        settle("jobs", 0, "accept");
        settle("jobs", 1, "reject");
        Await.until("the job has failed", () -> failedJobs("jobs") == 1);
        delete("jobs");
        create("jobs");

        restore("jobs", "?as=jobs-before");

        assertThat(List.of(failedJobs("jobs"), failedJobs("jobs-before"))).containsExactly(0, 1);
        settle("jobs-before", 2, "accept");
        assertThat(http.post(queue("jobs-before") + "/redrive", "{\"all\":true}")
                        .status())
                .isLessThan(300);
        settle("jobs-before", 1, "accept");
        assertThat(read("jobs")).isEmpty();
        assertThat(read("jobs-view")).hasSize(3);
        assertThat(admin.listConsumerGroupOffsets("viewers")
                        .partitionsToOffsetAndMetadata()
                        .get())
                .containsOnlyKeys(new TopicPartition("jobs-view", 0));
    }

    @Test
    void aRetryFromBeforeTheDeletionStopsItsProducerAndThePlanAndAnAlertNameIt() throws Exception {
        create("clicks");
        try (KafkaProducer<String, String> producer =
                Clients.producer(node.bootstrap(), Map.of("client.id", "tracker"))) {
            producer.send(new ProducerRecord<>("clicks", "acknowledged")).get();
            TopicPartition clicks = new TopicPartition("clicks", 0);
            long producerId = admin.describeProducers(List.of(clicks))
                    .partitionResult(clicks)
                    .get()
                    .activeProducers()
                    .get(0)
                    .producerId();
            storeWithoutResponse(producerId, "in doubt");
            delete("clicks");

            assertThat(restore("clicks", "?dry_run=true").body()).contains("'tracker' on");
            restore("clicks", "");

            assertThatThrownBy(producer.send(new ProducerRecord<>("clicks", "in doubt"))::get)
                    .hasCauseInstanceOf(ProducerFencedException.class)
                    .hasMessageContaining("Restart the producer");
            Await.untilAsserted(
                    "the alert is raised",
                    () -> assertThat(http.get("/admin/alerts").body()).contains("producer_stopped", "'tracker' on"));
        }
        assertThat(read("clicks")).containsExactly("acknowledged", "in doubt");
    }

    /** Stores a producer's second batch as if it had missed the response. */
    private static void storeWithoutResponse(long producerId, String value) {
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(60_000);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName("clicks")
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setRecords(MemoryRecords.withIdempotentRecords(
                                        Compression.NONE,
                                        producerId,
                                        (short) 0,
                                        1,
                                        new SimpleRecord(
                                                System.currentTimeMillis(),
                                                value.getBytes(StandardCharsets.UTF_8)))))));
        try (WireClient wire = node.wire()) {
            wire.ask(ApiKeys.PRODUCE, 9, request);
        }
    }

    /** Receives the next job, which must be the one at an offset, and accepts or rejects it. */
    private static void settle(String topic, long offset, String action) {
        JsonObject job = Await.until(
                        "a job is received",
                        Await.PATIENCE,
                        () -> http.post(queue(topic) + "/receive?max_records=1", "{}")
                                .json()
                                .getJsonArray("records", new JsonArray()),
                        jobs -> !jobs.isEmpty())
                .getJsonObject(0);
        assertThat(job.getLong("offset")).isEqualTo(offset);
        assertThat(http.post(queue(topic) + "/" + action, "{\"receipts\":[\"" + job.getString("receipt") + "\"]}")
                        .status())
                .isLessThan(300);
    }

    private static int failedJobs(String topic) {
        return http.get(queue(topic) + "/failed").json().getJsonArray("records").size();
    }

    private static String queue(String topic) {
        return "/api/v1/topics/" + topic + "/queues/workers";
    }

    private static void create(String topic) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
    }

    private static void delete(String topic) throws Exception {
        admin.deleteTopics(List.of(topic)).all().get();
    }

    private static HttpProbe.Answer restore(String topic, String query) {
        HttpProbe.Answer response = http.post("/admin/deleted-topics/" + topic + "/restore" + query, "{}");
        assertThat(response.status()).as(response.body()).isEqualTo(200);
        return response;
    }

    private static Uuid idOf(String topic) {
        return admin.describeTopics(List.of(topic))
                .allTopicNames()
                .toCompletionStage()
                .toCompletableFuture()
                .thenApply(found -> found.values().iterator().next().topicId())
                .join();
    }

    private static List<String> read(String topic) {
        return read(node, topic);
    }

    /** Returns the committed values, once no transaction is open. */
    private static List<String> read(FatJarNode broker, String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        try (KafkaConsumer<String, String> all = Clients.consumer(broker.bootstrap(), Map.of());
                KafkaConsumer<String, String> committed =
                        Clients.consumer(broker.bootstrap(), Map.of("isolation.level", "read_committed"))) {
            long end = all.endOffsets(List.of(partition)).getOrDefault(partition, 0L);
            committed.assign(List.of(partition));
            committed.seek(partition, 0);
            List<String> values = new ArrayList<>();
            Await.until("no transaction is open", () -> {
                committed.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return committed.position(partition) >= end;
            });
            return values;
        }
    }
}
