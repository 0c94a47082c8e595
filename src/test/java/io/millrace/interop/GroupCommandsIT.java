package io.millrace.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.BrokerExtension;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.Clients;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.PolledGroup;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.TestBroker;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Our own commands about groups, as a user types them; they work with Kafka as well. */
@ExtendWith(BrokerExtension.class)
@Tag("slow")
class GroupCommandsIT {
    private final String group = "cli-" + UUID.randomUUID();

    @Test
    void consumesAsAMemberAndGoesOnWhereItLeftOff(ClientSession session) throws Exception {
        String topic = session.topic(1, Map.of());
        session.fill(topic, 5);

        assertThat(succeed(session.broker(), "consume", topic, "--group", group, "-n", "2"))
                .isEqualToIgnoringNewLines("v0v1");
        assertThat(succeed(session.broker(), "consume", topic, "--group", group))
                .isEqualToIgnoringNewLines("v2v3v4");
    }

    @Test
    void listsDescribesResetsAndDeletes(ClientSession session) throws Exception {
        String topic = session.topic(1, Map.of());
        TestBroker broker = session.broker();
        session.fill(topic, 5);
        succeed(broker, "consume", topic, "--group", group, "-n", "4");

        Await.until(
                "the group knows that its member left",
                () -> succeed(broker, "group", "list", "--state", "empty").contains(group));
        assertThat(succeed(broker, "group", "describe", group, "--lag"))
                .containsPattern(topic + " +0 +4 +5 +1 +[0-9]+ +-")
                .contains("Total lag: 1 record");
        String plan = succeed(broker, "group", "reset-offsets", group, "--to", "earliest");
        assertThat(plan).containsPattern(topic + " +0 +4 +0").contains("Nothing was changed");
        assertThat(succeed(broker, "group", "describe", group)).containsPattern(topic + " +0 +4");
        succeed(broker, "group", "reset-offsets", group, "--shift", "-1", "--execute");
        assertThat(succeed(broker, "group", "describe", group)).containsPattern(topic + " +0 +3");
        succeed(broker, "group", "reset-offsets", group, "--by-duration", "PT1H", "--topic", topic + ":0", "--execute");
        assertThat(succeed(broker, "group", "describe", group)).containsPattern(topic + " +0 +0");
        succeed(broker, "group", "delete", group, "--yes");
        assertThat(succeed(broker, "group", "list")).doesNotContain(group);
    }

    @Test
    void countsPartitionsWithoutACommittedOffsetAndPrintsJson(ClientSession session) throws Exception {
        String topic = session.topic(2, Map.of());
        TestBroker broker = session.broker();
        try (var producer = Clients.producer(broker.bootstrap(), Map.of());
                var consumer = Clients.consumer(
                        broker.bootstrap(), Map.of("group.id", group, "auto.offset.reset", "earliest"))) {
            for (int i = 0; i < 6; i++) {
                producer.send(new ProducerRecord<>(topic, i % 2, "key", "value"))
                        .get();
            }
            consumer.subscribe(List.of(topic));
            Await.until(
                    "the consumer has joined",
                    () -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
            consumer.commitSync(Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(1)));
        }

        JsonObject described = new JsonObject(succeed(broker, "group", "describe", group, "--lag", "--json"));

        assertThat(described.getJsonArray("groups").getJsonObject(0).getLong("lag"))
                .isEqualTo(5);
        assertThat(succeed(broker, "group", "list", "--lag", "--state", "empty", "--type", "classic"))
                .containsPattern(group + " +Classic +Empty +5");
        assertThat(new JsonObject(succeed(broker, "group", "reset-offsets", group, "--to", "latest", "--json"))
                        .getJsonArray("offsets"))
                .containsExactly(JsonObject.of("topic", topic, "partition", 0, "before", 1, "offset", 3));
    }

    @Test
    void showsMembersAndRefusesToResetUnderThem(ClientSession session) throws Exception {
        String topic = session.topic(2, Map.of());
        PolledGroup members = new PolledGroup(session, group, Map.of("client.id", "member-of-a-test"));
        members.join(topic);
        members.pollUntilBalanced(topic, 2);

        String shown = succeed(session.broker(), "group", "members", group);
        ChildProcess refused = run(session.broker(), "group", "reset-offsets", group, "--to", "latest");

        assertThat(shown).contains("member-of-a-test", "/127.0.0.1", topic + "-0," + topic + "-1");
        assertThat(refused.awaitExit(ClientSession.PATIENCE)).isEqualTo(1);
        assertThat(refused.stderr()).contains(group, "has active members").doesNotContain("\tat ");
        refused.close();
    }

    @Test
    @RequiresFeature("queues")
    void describesMovesAndDeletesShareGroups(ClientSession session) throws Exception {
        String topic = session.topic(1, Map.of());
        TestBroker broker = session.broker();
        try (var member = Clients.shareConsumer(broker.bootstrap(), Map.of("group.id", group))) {
            member.subscribe(List.of(topic));
            Await.until("the group is at the end of its topic", () -> {
                member.poll(Duration.ofMillis(100));
                return succeed(broker, "group", "describe", group).contains(topic);
            });
            assertThat(succeed(broker, "group", "members", group)).contains(topic + "-0");
        }
        session.fill(topic, 3);

        succeed(broker, "group", "reset-offsets", group, "--to", "latest", "--execute");
        assertThat(succeed(broker, "group", "describe", group, "--lag")).containsPattern(topic + " +0 +3 +3 +0");
        succeed(broker, "group", "delete", group, "--yes");
        assertThat(succeed(broker, "group", "list", "--type", "share")).doesNotContain(group);
    }

    @Test
    void deletesStateOnlyOnRequestAndOnlyOfThatApplication(ClientSession session) throws Exception {
        TestBroker broker = session.broker();
        String orders = session.topic(1, Map.of());
        session.fill(orders, 5);
        try (Admin admin = Clients.admin(broker.bootstrap())) {
            NewTopic between = new NewTopic(group + "-by-item-repartition", 1, (short) 1);
            NewTopic counts = new NewTopic(group + "-counts-changelog", 1, (short) 1);
            NewTopic foreign = new NewTopic(group + "-eu-counts-changelog", 1, (short) 1);
            admin.createTopics(List.of(between, counts, foreign)).all().get();
            admin.alterConsumerGroupOffsets(
                            group + "-eu", Map.of(new TopicPartition(orders, 0), new OffsetAndMetadata(5)))
                    .all()
                    .get();
            admin.alterConsumerGroupOffsets(
                            group,
                            Map.of(
                                    new TopicPartition(orders, 0), new OffsetAndMetadata(5),
                                    new TopicPartition(between.name(), 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();

            String plain = succeed(broker, "group", "reset-offsets", group, "--to", "earliest", "--execute");

            assertThat(plain).containsPattern(orders + " +0 +5 +0").containsPattern(between.name() + " +0");
            assertThat(plain).contains("Reset 2 offsets", "--state delete");
            assertThat(admin.listTopics().names().get()).contains(between.name(), counts.name());
            assertThat(succeed(
                            broker,
                            "group",
                            "reset-offsets",
                            group,
                            "--to",
                            "earliest",
                            "--state",
                            "delete",
                            "--keep-topic",
                            counts.name()))
                    .contains("permanently deleted: " + between.name() + ".");
            String done = succeed(
                    broker, "group", "reset-offsets", group, "--to", "earliest", "--state", "delete", "--execute");
            assertThat(done)
                    .contains(
                            "Reset 1 offset",
                            "Deleted 2 internal topics",
                            "cleanUp()",
                            "another application: " + foreign.name());
            assertThat(admin.listTopics().names().get())
                    .contains(orders, foreign.name())
                    .doesNotContain(between.name(), counts.name());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void changesNothingIfATopicAlsoFitsAnotherApplication(boolean otherIsLonger, ClientSession session)
            throws Exception {
        TestBroker broker = session.broker();
        TopicPartition orders = new TopicPartition(session.topic(1, Map.of()), 0);
        session.fill(orders.topic(), 5);
        String application = otherIsLonger ? group : group + "-eu";
        String ambiguous = group + "-eu-counts-changelog";
        try (Admin admin = Clients.admin(broker.bootstrap())) {
            admin.createTopics(List.of(new NewTopic(ambiguous, 1, (short) 1)))
                    .all()
                    .get();
            for (String id : List.of(group, application)) {
                admin.alterConsumerGroupOffsets(id, Map.of(orders, new OffsetAndMetadata(5)))
                        .all()
                        .get();
            }
            String reset = "group reset-offsets " + application + " --to earliest --state delete --execute";

            try (ChildProcess rejected = run(broker, reset.split(" "))) {
                assertThat(rejected.awaitExit(ClientSession.PATIENCE))
                        .as(rejected.story())
                        .isOne();
                assertThat(rejected.stderr()).contains("Nothing was changed", ambiguous, "--keep-topic");
            }

            assertThat(succeed(broker, (reset + " --keep-topic " + ambiguous).split(" ")))
                    .containsPattern(orders.topic() + " +0 +5 +0");
            assertThat(admin.listTopics().names().get()).contains(ambiguous);
        }
    }

    private static String succeed(TestBroker broker, String... arguments) throws Exception {
        try (ChildProcess command = run(broker, arguments)) {
            assertThat(command.awaitExit(ClientSession.PATIENCE))
                    .as(command.story())
                    .isZero();
            return command.stdout() + command.stderr();
        }
    }

    private static ChildProcess run(TestBroker broker, String... arguments) throws Exception {
        String[] all = Stream.concat(
                        Stream.of(arguments), Stream.of("--bootstrap-server", broker.bootstrap(), "--timeout", "60"))
                .toArray(String[]::new);
        return InProcessCommand.run(all);
    }
}
