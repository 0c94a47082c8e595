package io.millrace.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.EventStream;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InstalledFeatures;
import io.millrace.testkit.RequiresFeature;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** What clients hear who may not do what they want. Everybody is anonymous here, and rules about the cluster let the tests make others. */
@TestInstance(Lifecycle.PER_CLASS)
class AccessInOneProcessTest {
    private static final Duration PATIENCE = Await.PATIENCE;
    private static final String ANONYMOUS = "User:ANONYMOUS";

    private final HttpNode broker;
    private final Admin admin;

    AccessInOneProcessTest(@TempDir Path home) throws Exception {
        broker = HttpNode.start(
                home,
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found",
                "true",
                "group.initial.rebalance.delay.ms",
                "100");
        admin = Clients.admin(broker.bootstrap());
        admin.createTopics(List.of(new NewTopic("open", 1, (short) 1), new NewTopic("secret", 1, (short) 1)))
                .all()
                .get();
        // Rules for somebody else: from now on, nobody but ann may do anything with these.
        admin.createAcls(List.of(
                        allow("User:ann", ResourceType.TOPIC, "secret", AclOperation.ALL),
                        allow("User:ann", ResourceType.GROUP, "secret", AclOperation.ALL),
                        allow("User:ann", ResourceType.TRANSACTIONAL_ID, "secret", AclOperation.ALL),
                        allow(ANONYMOUS, ResourceType.CLUSTER, "kafka-cluster", AclOperation.ALTER)))
                .all()
                .get();
    }

    @AfterAll
    void stop() {
        admin.close();
        broker.close();
    }

    private static AclBinding allow(String principal, ResourceType type, String name, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW));
    }

    private static void assertRefused(KafkaFuture<?> answer, Class<? extends Exception> error) {
        assertThatThrownBy(answer::get).isInstanceOf(ExecutionException.class).hasCauseInstanceOf(error);
    }

    private static void assertRefused(Callable<?> call, Class<? extends Exception> error) {
        assertThatThrownBy(call::call)
                .satisfiesAnyOf(
                        thrown -> assertThat(thrown).isInstanceOf(error),
                        thrown -> assertThat(thrown).hasCauseInstanceOf(error));
    }

    @Test
    void topicsThatMayNotBeSeenAreLeftOutOfListsAndRefusedByName() throws Exception {
        assertThat(admin.listTopics().names().get()).contains("open").doesNotContain("secret");
        assertRefused(admin.describeTopics(List.of("secret")).allTopicNames(), TopicAuthorizationException.class);
        Collection<TopicDescription> open = admin.describeTopics(
                        List.of("open"), new DescribeTopicsOptions().includeAuthorizedOperations(true))
                .allTopicNames()
                .get()
                .values();
        assertThat(open)
                .singleElement()
                .satisfies(topic -> assertThat(topic.authorizedOperations()).hasSize(8));
    }

    @Test
    void changesOfTopicsNeedTheirRights() {
        ConfigResource config = new ConfigResource(ConfigResource.Type.TOPIC, "secret");
        assertRefused(admin.deleteTopics(List.of("secret")).all(), TopicAuthorizationException.class);
        assertRefused(
                admin.createPartitions(Map.of("secret", NewPartitions.increaseTo(3)))
                        .all(),
                TopicAuthorizationException.class);
        assertRefused(admin.describeConfigs(List.of(config)).all(), TopicAuthorizationException.class);
        assertRefused(
                admin.incrementalAlterConfigs(Map.of(
                                config,
                                List.of(new AlterConfigOp(
                                        new ConfigEntry("retention.ms", "1"), AlterConfigOp.OpType.SET))))
                        .all(),
                TopicAuthorizationException.class);
    }

    @Test
    void producersHearThatTheyMayNotWrite() {
        try (KafkaProducer<String, String> producer = Clients.producer(broker.bootstrap(), Map.of())) {
            assertRefused(
                    () -> producer.send(new ProducerRecord<>("secret", "v")).get(), TopicAuthorizationException.class);
            assertThat(producer.send(new ProducerRecord<>("open", "v"))).succeedsWithin(PATIENCE);
        }
        try (KafkaProducer<String, String> producer =
                Clients.producer(broker.bootstrap(), Map.of("transactional.id", "secret"))) {
            assertRefused(
                    () -> {
                        producer.initTransactions();
                        return null;
                    },
                    TransactionalIdAuthorizationException.class);
        }
    }

    @Test
    void clientsHearThatATopicIsNotForThemAnyMore() throws Exception {
        admin.createTopics(List.of(new NewTopic("lost", 1, (short) 1))).all().get();
        TopicPartition lost = new TopicPartition("lost", 0);
        for (String protocol : List.of("classic", "consumer")) {
            try (KafkaConsumer<String, String> consumer = Clients.consumer(
                            broker.bootstrap(), Map.of("group.protocol", protocol, "group.id", "any"));
                    KafkaProducer<String, String> producer = Clients.producer(broker.bootstrap(), Map.of())) {
                consumer.assign(List.of(lost));
                consumer.seekToBeginning(List.of(lost));
                producer.send(new ProducerRecord<>("lost", "v")).get();
                assertThat(consumer.poll(PATIENCE)).isNotEmpty();

                AclBinding others = allow("User:ann", ResourceType.TOPIC, "lost", AclOperation.ALL);
                admin.createAcls(List.of(others)).all().get();

                assertRefused(
                        () -> producer.send(new ProducerRecord<>("lost", "v")).get(),
                        TopicAuthorizationException.class);
                Await.untilAsserted(
                        "a poll is refused",
                        () -> assertRefused(
                                () -> consumer.poll(Duration.ofMillis(100)), TopicAuthorizationException.class));
                admin.deleteAcls(List.of(others.toFilter())).all().get();
            }
        }
    }

    @Test
    void consumersHearThatTheyMayNotRead() {
        TopicPartition secret = new TopicPartition("secret", 0);
        try (KafkaConsumer<String, String> consumer = Clients.consumer(broker.bootstrap(), Map.of())) {
            consumer.assign(List.of(secret));
            consumer.seek(secret, 0);
            assertRefused(() -> consumer.poll(PATIENCE), TopicAuthorizationException.class);
        }
        for (String protocol : List.of("classic", "consumer")) {
            try (KafkaConsumer<String, String> consumer =
                    Clients.consumer(broker.bootstrap(), Map.of("group.id", "secret", "group.protocol", protocol))) {
                consumer.subscribe(List.of("open"));
                assertRefused(() -> consumer.poll(PATIENCE), GroupAuthorizationException.class);
            }
        }
        try (KafkaConsumer<String, String> consumer =
                Clients.consumer(broker.bootstrap(), Map.of("group.id", "mine"))) {
            assertRefused(
                    () -> {
                        consumer.commitSync(Map.of(secret, new OffsetAndMetadata(0)));
                        return null;
                    },
                    TopicAuthorizationException.class);
        }
    }

    @Test
    void expressionsFindOnlyTopicsThatMayBeSeen() {
        try (KafkaConsumer<String, String> consumer =
                Clients.consumer(broker.bootstrap(), Map.of("group.id", "finders", "group.protocol", "consumer"))) {
            consumer.subscribe(new SubscriptionPattern("open|secret"));
            Await.until("there is an assignment", PATIENCE, () -> {
                try {
                    consumer.poll(Duration.ofMillis(100));
                } catch (NoOffsetForPartitionException expected) {
                    return true; // The consumer has its partitions, and nothing says where to begin.
                }
                return !consumer.assignment().isEmpty();
            });

            assertThat(consumer.assignment()).containsExactly(new TopicPartition("open", 0));
        }
    }

    @Test
    void groupsNeedTheirRights() throws Exception {
        assertRefused(admin.describeConsumerGroups(List.of("secret")).all(), GroupAuthorizationException.class);
        assertRefused(admin.deleteConsumerGroups(List.of("secret")).all(), GroupAuthorizationException.class);
        assertRefused(
                admin.listConsumerGroupOffsets("secret").partitionsToOffsetAndMetadata(),
                GroupAuthorizationException.class);
    }

    @Test
    void rulesAreListedAndRemovedByFilters() throws Exception {
        AclBinding first = allow("User:bob", ResourceType.TOPIC, "bobs", AclOperation.READ);
        AclBinding second = allow("User:bob", ResourceType.GROUP, "bobs", AclOperation.READ);
        admin.createAcls(List.of(first, second, first)).all().get();
        AclBindingFilter ofBob = new AclBindingFilter(
                ResourcePatternFilter.ANY,
                new AccessControlEntryFilter("User:bob", null, AclOperation.ANY, AclPermissionType.ANY));

        assertThat(admin.describeAcls(ofBob).values().get()).containsExactlyInAnyOrder(first, second);
        assertThat(admin.deleteAcls(List.of(ofBob)).all().get()).containsExactlyInAnyOrder(first, second);
        assertThat(admin.describeAcls(ofBob).values().get()).isEmpty();
    }

    @Test
    void theClusterNeedsItsRights() throws Exception {
        assertRefused(
                admin.describeClientQuotas(ClientQuotaFilter.all()).entities(), ClusterAuthorizationException.class);
        assertThat(admin.describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true))
                        .authorizedOperations()
                        .get())
                .isEqualTo(Set.of(AclOperation.ALTER, AclOperation.DESCRIBE));
    }

    @Test
    void theSameHoldsOverHttp() {
        HttpProbe http = broker.http();

        assertThat(http.get("/topics").body()).contains("open").doesNotContain("secret");
        assertThat(http.get("/admin/topics").body()).contains("open").doesNotContain("secret");
        assertThat(http.get("/topics/secret").status()).isEqualTo(404);
        if (InstalledFeatures.contains("search")) {
            assertThat(http.get("/topics/secret/search?filter=x").status()).isEqualTo(403);
        }
        assertThat(http.get("/topics/secret/stream").status()).isEqualTo(403);
        assertThat(http.postKafka("/topics/secret", "text", "{\"records\":[{\"value\":\"x\"}]}")
                        .status())
                .isEqualTo(403);
        assertThat(http.postKafka("/topics/open", "text", "{\"records\":[{\"value\":\"x\"}]}")
                        .status())
                .isEqualTo(200);
        assertThat(http.postKafka("/consumers/secret", "text", "{}").status()).isEqualTo(403);
    }

    @Test
    @RequiresFeature("search")
    void searchesAndBulkWritesEndInTheirOwnWordsWhenTheRightIsGone() throws Exception {
        HttpProbe http = broker.http();
        http.createTopic("revoked", 1);
        try (EventStream search = new EventStream(http.uri() + "/topics/revoked/search?follow=true", "");
                Socket bulk = new Socket(http.uri().getHost(), http.uri().getPort())) {
            bulk.setSoTimeout((int) PATIENCE.toMillis());
            String begun = String.join(
                    "\r\n",
                    "POST /topics/revoked HTTP/1.1",
                    "Host: localhost",
                    "Content-Type: application/x-ndjson",
                    "Transfer-Encoding: chunked",
                    "",
                    "c",
                    "{\"value\":1}\n",
                    "");
            bulk.getOutputStream().write(begun.getBytes(UTF_8));
            BufferedReader answer = new BufferedReader(new InputStreamReader(bulk.getInputStream(), UTF_8));
            assertThat(lineWith(answer, "offset")).contains("\"offset\":0");

            admin.createAcls(List.of(allow("User:ann", ResourceType.TOPIC, "revoked", AclOperation.ALL)))
                    .all()
                    .get();

            assertThat(lineWith(answer, "error_code")).contains("not authorized to WRITE topic revoked");
            EventStream.Event last = search.next();
            while (!last.name().equals("done")) {
                last = search.next();
            }
            assertThat(last.fields().getString("message")).contains("not authorized to READ topic revoked");
        }
    }

    private static String lineWith(BufferedReader lines, String word) throws IOException {
        String line = lines.readLine();
        while (line != null && !line.contains(word)) {
            line = lines.readLine();
        }
        return String.valueOf(line);
    }
}
