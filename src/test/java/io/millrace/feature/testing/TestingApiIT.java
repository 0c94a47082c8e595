package io.millrace.feature.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.metadata.controller.protection.DeletionProtection;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.EventStream;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class TestingApiIT {
    private static final String TOPICS = "{'topics':{'orders':1,'other':1},'force':true}";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Duration POLL = Duration.ofMillis(50);

    private static FatJarNode node;
    private static TestingProbe api;

    @BeforeAll
    static void start(@TempDir Path home) throws Exception {
        node = new FatJarNode(
                home,
                Map.of(
                        "deleted.topics.retention.ms",
                        "3600000",
                        "offsets.topic.num.partitions",
                        "2",
                        "transaction.state.log.num.partitions",
                        "2",
                        "share.coordinator.state.topic.num.partitions",
                        "2"));
        for (String protocol : List.of("consumer", "share")) {
            node.set("group." + protocol + ".min.heartbeat.interval.ms", "200");
            node.set("group." + protocol + ".heartbeat.interval.ms", "200");
        }
        node.setDev(true);
        node.start();
        api = new TestingProbe(node);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void reset() {
        api.post("/reset", TOPICS);
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> config) {
        return Clients.producer(node.bootstrap(), config);
    }

    private static long send(KafkaProducer<String, String> producer, String value) throws Exception {
        return producer.send(new ProducerRecord<>("orders", "key", value)).get().offset();
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer", "share"})
    @RequiresFeature("queues")
    void clientsContinueAfterAResetAndARebalance(String protocol) throws Exception {
        try (var producer = producer(Map.of());
                var consumer = new RunningConsumer(node.bootstrap(), protocol)) {
            api.await(protocol, "assignment");
            for (String value : List.of("before", "after")) {
                reset();
                api.await(protocol, "assignment");
                assertThat(send(producer, value)).isZero();
                api.await(protocol, "caught-up");
            }

            assertThat(api.hits(api.inject("{'action':'rebalance','group':'" + protocol + "'}")))
                    .isOne();
            api.await(protocol, "assignment");
            send(producer, "rebalanced");
            api.await(protocol, "caught-up");

            Await.untilAsserted(
                    "all records", () -> assertThat(consumer.values).containsExactly("before", "after", "rebalanced"));
        }
    }

    @Test
    void removedMemberDoesNotReadTheNewTopicFromItsOldPosition() throws Exception {
        try (var producer = producer(Map.of());
                var consumer = Clients.consumer(
                        node.bootstrap(),
                        Map.of(
                                "group.id",
                                "g",
                                "auto.offset.reset",
                                "earliest",
                                "heartbeat.interval.ms",
                                1_000,
                                "fetch.max.wait.ms",
                                50))) {
            consumer.subscribe(List.of("orders"));
            send(producer, "old");
            Await.until("the old record", () -> !consumer.poll(POLL).isEmpty());

            reset();
            send(producer, "first");
            send(producer, "second");

            assertThat(Await.until(
                            "new records", Await.PATIENCE, () -> consumer.poll(POLL), records -> !records.isEmpty()))
                    .extracting(record -> record.value())
                    .containsExactly("first", "second");
        }
    }

    @Test
    void resetAbortsOpenTransactionsAndKeepsIdleProducers() throws Exception {
        try (var idle = producer(Map.of("transactional.id", "idle"));
                var open = producer(Map.of("transactional.id", "open"))) {
            idle.initTransactions();
            open.initTransactions();
            open.beginTransaction();
            send(open, "open");
            assertThat(api.attempt("/topics/orders/await-records", "{'timeout_ms':0}")
                            .body())
                    .contains("open transaction");

            assertThat(api.post("/reset", TOPICS).getInteger("transactions")).isOne();

            idle.beginTransaction();
            assertThat(send(idle, "new")).isZero();
            idle.commitTransaction();
            assertThatThrownBy(open::commitTransaction).isInstanceOf(ProducerFencedException.class);
        }
    }

    @Test
    void resetLeavesNoTopicsCopiesOrFaults() throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap())) {
            api.http.produceNumbers("other", 0, 3);
            admin.deleteTopics(List.of("other")).all().get();
            admin.createTopics(List.of(
                            new NewTopic("guarded", 1, (short) 1).configs(Map.of(DeletionProtection.KEY, "true"))))
                    .all()
                    .get();
            admin.alterConsumerGroupOffsets("g", Map.of(ORDERS, new OffsetAndMetadata(0)))
                    .all()
                    .get();
            api.inject("{'action':'disconnect','client_id':'x'}");
            assertThat(api.attempt("/reset", "{}").body()).contains("guarded", "deletion protection");
            assertThat(api.post("/reset?dry_run=true", "{'force':true}").getInteger("topics"))
                    .isEqualTo(2);

            assertThat(api.post("/reset", "{'force':true}").getInteger("topics"))
                    .isEqualTo(2);

            assertThat(admin.listTopics().names().get()).isSubsetOf("_schemas");
            assertThat(admin.listGroups().all().get()).isEmpty();
            assertThat(api.http.get("/testing/faults").json().getJsonArray("faults"))
                    .isEmpty();
            Await.untilAsserted("the logs to be erased", () -> {
                try (Stream<Path> files = Files.walk(node.logDir())) {
                    assertThat(files.map(file -> file.getFileName().toString())
                                    .filter(name -> name.matches("(orders|other|guarded)-.*")))
                            .isEmpty();
                }
            });
        }
    }

    @Test
    @RequiresFeature("schemas")
    void resetRemovesSubjectsAndSettingsButKeepsCachedIdsReadable() {
        int id = register("a", "{'type':'fixed','name':'A','size':1}", "[]");
        register("b", "{'type':'array','items':'A'}", "[{'name':'A','subject':'a','version':1}]");
        api.http.send("PUT", "/config", "application/json", "{\"compatibility\":\"FULL\"}");
        assertThat(api.http
                        .send("PUT", "/mode", "application/json", "{\"mode\":\"READONLY\"}")
                        .status())
                .isEqualTo(200);

        reset();

        assertThat(api.http.get("/subjects").array()).isEmpty();
        assertThat(api.http.get("/config").body()).contains("BACKWARD");
        assertThat(api.http.get("/schemas/ids/" + id).status()).isEqualTo(200);
        assertThat(register("a", "'int'", "[]")).isNotEqualTo(id);
    }

    private static int register(String subject, String schema, String references) {
        return api.http
                .post(
                        "/subjects/" + subject + "/versions",
                        new JsonObject()
                                .put("schema", schema.replace('\'', '"'))
                                .put("references", new JsonArray(references.replace('\'', '"')))
                                .encode())
                .json()
                .getInteger("id");
    }

    @ParameterizedTest
    @CsvSource({"false, 2", "true, 1"})
    void lostAcknowledgmentDuplicatesOnlyWithoutIdempotence(boolean idempotent, int copies) throws Exception {
        String fault = api.inject("{'action':'lose_ack','topic':'orders','times':1}");

        try (var producer = producer(Map.of("enable.idempotence", idempotent))) {
            send(producer, "once");
        }

        assertThat(api.hits(fault)).isOne();
        assertThat(api.values("orders")).hasSize(copies);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'error','error':'NOT_ENOUGH_REPLICAS'",
                "'error','error':'7'",
                "'delay','delay_ms':50",
                "'disconnect'",
                "'lose_ack'"
            })
    void faultsNeitherLoseNorReorderPipelinedBatches(String action) {
        String fault = api.inject("{'api':'produce','times':2,'action':" + action + "}");
        List<String> values =
                IntStream.range(0, 30).mapToObj(index -> "v" + index).toList();

        try (var producer = producer(Map.of("batch.size", 0))) {
            assertThat(values.stream()
                            .map(value -> producer.send(new ProducerRecord<>("orders", value)))
                            .toList())
                    .allSatisfy(sent -> assertThat(sent).succeedsWithin(Await.PATIENCE));
        }

        assertThat(api.hits(fault)).isEqualTo(2);
        assertThat(api.values("orders")).isEqualTo(values);
    }

    @Test
    void produceErrorSparesOtherTopicsOfTheRequest() {
        api.inject("{'action':'error','api':'Produce','topic':'orders','error':'TOPIC_AUTHORIZATION_FAILED'}");

        try (var producer = producer(Map.of("linger.ms", 5_000))) {
            var rejected = producer.send(new ProducerRecord<>("orders", "no"));
            var accepted = producer.send(new ProducerRecord<>("other", "yes"));
            producer.flush();

            assertThatThrownBy(rejected::get).hasCauseInstanceOf(TopicAuthorizationException.class);
            assertThat(accepted).succeedsWithin(Await.PATIENCE);
        }
        assertThat(api.values("orders")).isEmpty();
    }

    @Test
    void errorsReachAConsumerThatAlreadyHasAFetchSession() {
        try (var consumer = Clients.consumer(
                node.bootstrap(), Map.of("group.id", "g", "auto.offset.reset", "earliest", "fetch.max.wait.ms", 20))) {
            consumer.assign(List.of(ORDERS));
            api.http.produceNumbers("orders", 0, 1);
            Await.until("a record", () -> !consumer.poll(POLL).isEmpty());

            String unrelated = api.inject("{'action':'disconnect','group':'another'}");
            api.inject(
                    "{'action':'error','api':'Fetch','topic':'orders','error':'TOPIC_AUTHORIZATION_FAILED','times':1}");
            api.inject(
                    "{'action':'error','api':'OffsetCommit','group':'g','error':'GROUP_AUTHORIZATION_FAILED','times':1}");

            assertThatThrownBy(() -> consumer.poll(Await.PATIENCE)).isInstanceOf(TopicAuthorizationException.class);
            assertThatThrownBy(consumer::commitSync).isInstanceOf(GroupAuthorizationException.class);
            api.http.produceNumbers("orders", 1, 2);
            assertThat(consumer.poll(Await.PATIENCE)).hasSize(1);
            assertThat(api.hits(unrelated)).isZero();
        }
    }

    @Test
    void delayIsShownAsAnAlertAndEndsWhenItIsRemoved() {
        String fault = api.inject("{'action':'delay','api':'Produce','delay_ms':600000}");
        try (var producer = producer(Map.of())) {
            var sent = producer.send(new ProducerRecord<>("orders", "late"));
            Await.until("the hit", () -> api.hits(fault) > 0);
            Await.untilAsserted(
                    "the alert",
                    () -> assertThat(api.http.get("/admin/alerts").body())
                            .contains("faults_injected", "delay_ms=600000"));
            assertThat(api.values("orders")).isEmpty();

            api.http.delete("/testing/faults/" + fault);

            assertThat(sent).succeedsWithin(Await.PATIENCE);
        }
    }

    @Test
    void fencedProducerCannotCommit() throws Exception {
        try (var producer = producer(Map.of("transactional.id", "fenced"))) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, "aborted");

            api.inject("{'action':'fence_producer','transactional_id':'fenced'}");

            assertThatThrownBy(producer::commitTransaction).isInstanceOf(ProducerFencedException.class);
            assertThat(api.values("orders")).isEmpty();
        }
    }

    @Test
    @RequiresFeature("queues")
    void expiredLockRedeliversTheRecord() {
        try (var consumer =
                Clients.shareConsumer(node.bootstrap(), Map.of("group.id", "jobs", "fetch.max.wait.ms", 50))) {
            consumer.subscribe(List.of("orders"));
            Await.until(
                    "the assignment",
                    () -> consumer.poll(POLL).isEmpty()
                            && api.attempt("/groups/jobs/await-assignment", "{'timeout_ms':0}")
                                            .status()
                                    == 200);
            api.http.produceNumbers("orders", 0, 1);
            assertThat(consumer.poll(Await.PATIENCE)).hasSize(1);

            String fault = api.inject("{'action':'expire_locks','group':'jobs','topic':'orders'}");

            assertThat(api.hits(fault)).isOne();
            assertThat(consumer.poll(Await.PATIENCE).iterator().next().deliveryCount())
                    .contains((short) 2);
        }
    }

    @Test
    void expireLocksRejectsAConsumerGroupAndAMissingTopic() throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap())) {
            admin.alterConsumerGroupOffsets("g", Map.of(ORDERS, new OffsetAndMetadata(0)))
                    .all()
                    .get();
        }

        assertThat(api.attempt("/faults", "{'action':'expire_locks','group':'g'}")
                        .body())
                .contains("not a share group");
        assertThat(api.attempt("/faults", "{'action':'expire_locks','group':'g','topic':'order'}")
                        .body())
                .contains("'order' does not exist");
    }

    @Test
    void timeoutsReportWhatWasFound() throws Exception {
        try (var producer = producer(Map.of());
                Admin admin = Clients.admin(node.bootstrap())) {
            send(producer, "{\"total\":7}");
            admin.alterConsumerGroupOffsets("g", Map.of(ORDERS, new OffsetAndMetadata(0)))
                    .all()
                    .get();
        }

        assertThat(timeout("/topics/orders/await-records", ",'filter':'value.total > 7'"))
                .contains("1 committed record", "{\"total\":7}");
        assertThat(timeout("/topics/orders/await-records", ",'key':'ke'")).contains("'key'");
        assertThat(timeout("/topics/missing/await-records", "")).contains("does not exist");
        assertThat(timeout("/groups/g/await-caught-up", "")).contains("orders-0 has a lag of 1");
        assertThat(timeout("/groups/g/await-assignment", "")).contains("Empty", "orders-0 is not assigned");
        assertThat(timeout("/groups/missing/await-caught-up", "")).contains("not found");
        assertThat(api.post(
                                "/topics/orders/await-records",
                                "{'key':'key','value_contains':'tot','filter':'value.total == 7'}")
                        .getJsonArray("records"))
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'count':0,'filter':'value.totl > 7'",
                "'filter':'!has(value.totl)'",
                "'filter':'value.totl > 7 || value.total > 7','count':0",
                "'filter':'value.totl > 7 || value.total == 7'",
                "'filter':'value.total > 7 && value.totl > 7','count':0",
                "'filter':'has(value.totl)','count':0",
                "'filter':'has(value.totl) && value.totl > 7','count':0",
                "'filter':'has(value.totl) || value.total == 7'",
                "'filter':'has(value.totl) == false'",
                "'filter':'has(value.totl)','timeout_ms':1",
                "'filter':'has(value.the_totl)','timeout_ms':1",
                "'totl':1"
            })
    void aWaitWithAMisspelledFieldFails(String fields) {
        api.http.post("/api/v1/topics/orders/records", "{\"total\":7}");

        HttpProbe.Answer answer = api.attempt("/topics/orders/await-records", "{" + fields + "}");

        assertThat(answer.status()).isIn(400, 422, 504);
        assertThat(answer.body()).contains("totl");
    }

    @ParameterizedTest
    @ValueSource(strings = {"has(value.error)", "'totals' in value && value.totals > 7"})
    void aWaitMayTestAnOptionalField(String filter) {
        api.http.post("/api/v1/topics/orders/records", "{\"total\":7}");

        HttpProbe.Answer answer =
                api.http.post("/testing/topics/orders/await-records", "{\"count\":0,\"filter\":\"" + filter + "\"}");

        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"from=earliest", "group=page"})
    void aStreamContinuesAfterAReset(String query) {
        api.http.post("/api/v1/topics/orders/records", "1");
        try (EventStream stream = new EventStream(api.http.uri() + "/api/v1/topics/orders/stream?" + query, "")) {
            stream.take("message", 1);

            api.post("/reset", "{}");
            reset();
            api.http.post("/api/v1/topics/orders/records", "2");

            stream.take("gap", 1);
            assertThat(stream.take("message", 1).get(0).fields().getString("value"))
                    .isEqualTo("2");
        }
    }

    @Test
    @RequiresFeature("queues")
    void aWaitingWorkerContinuesAfterAReset() {
        CompletableFuture<HttpProbe.Answer> received = CompletableFuture.supplyAsync(
                () -> api.http.post("/api/v1/topics/orders/queues/workers/receive?wait_ms=25000", ""));
        api.await("workers", "assignment");

        api.post("/reset", "{}");
        reset();
        api.http.post("/api/v1/topics/orders/records", "{\"job\":1}");

        assertThat(received.join().body()).contains("\"job\":1");
    }

    private static String timeout(String path, String fields) {
        HttpProbe.Answer answer = api.attempt(path, "{'timeout_ms':20" + fields + "}");
        assertThat(answer.status()).as(answer.body()).isEqualTo(504);
        return answer.json().getString("detail");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            /faults | {'action':'disconnect','topik':'a'} | topik
            /faults | {'action':'explode'} | lose_ack
            /faults | {'action':'error','api':'Produce'} | requires 'error'
            /faults | {'action':'error','api':'Produce','error':'NOT_ENOUGH_REPLICA'} | NOT_ENOUGH_REPLICAS
            /faults | {'action':'disconnect','api':'Fetch','group':'g'} | client_id
            /faults | {'action':'lose_ack','api':'Fetch'} | disconnect
            /faults | {'action':'rebalance','group':'g','times':2} | times
            /faults | {'action':'rebalance','group':'missing'} | missing
            /faults | {'action':'fence_producer','transactional_id':'missing'} | missing
            /faults | {'action':'disconnect','topic':'orders*'} | orders*
            /faults | {'action':'expire_locks','group':'missing'} | missing
            /reset | {'topics':{'a':10000000}} | 10000000
            /reset | {'topics':{'a.b':1,'a_b':1}} | collides
            /reset?dry_run=true | {'topics':{'a.b':1,'a_b':1}} | collides
            /reset | {'topics':{'a b':1}} | a b
            /reset | {'topics':{'a':0}} | topics.a
            /reset | {'dry_run':true} | dry_run
            /advertised-address | {'address':'localhost:70000'} | host:port
            /advertised-address | {'address':'localhost:1','listener':'x'} | PLAINTEXT
            """)
    void invalidRequestChangesNothing(String path, String body, String fact) {
        HttpProbe.Answer answer = api.attempt(path, body);

        assertThat(answer.status()).isBetween(400, 499);
        assertThat(answer.body()).contains(fact);
        assertThat(api.http.get("/testing/faults").json().getJsonArray("faults"))
                .isEmpty();
        assertThat(api.http.get("/topics/orders").status()).isEqualTo(200);
    }

    @Test
    void commandsCallEveryOperation() throws Exception {
        api.http.produceNumbers("orders", 0, 1);
        String fault =
                command(0, "inject lose_ack --topic orders --duration 10m").strip();

        assertThat(command(0, "faults")).contains(fault, "active", "duration_ms=600000");
        assertThat(command(0, "clear-faults " + fault)).contains("1 fault");
        assertThat(command(0, "await-records orders")).contains("\"offset\":0");
        assertThat(command(1, "await-assignment g --members 2 --timeout 10ms")).contains("2 members");
        assertThat(command(1, "await-caught-up g --timeout 10ms")).contains("Timed out");
        assertThat(command(0, "reset --topic orders=2")).contains("2 topics");
        try {
            command(0, "advertise localhost:1234");
            assertThat(FatJarCluster.toldBy(node, List.of()).brokers())
                    .extracting(broker -> broker.host() + ":" + broker.port())
                    .containsExactly("localhost:1234");
        } finally {
            command(0, "advertise " + node.bootstrap());
        }
    }

    private static String command(int exitCode, String line) throws Exception {
        try (ChildProcess command =
                InProcessCommand.run(("testing " + line + " --http " + node.http()).split(" ", -1))) {
            assertThat(command.awaitExit(Await.PATIENCE)).as(command.story()).isEqualTo(exitCode);
            return exitCode == 0 ? command.stdout() : command.stderr();
        }
    }
}
