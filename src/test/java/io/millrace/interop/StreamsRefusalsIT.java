package io.millrace.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.BrokerExtension;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.TestBroker;
import io.millrace.testkit.WireClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.CopartitionGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.Status;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Topologies that cannot run, and what Kafka 4.4 says to each: run it with {@code -Dmillrace.it.target=kafka} to hear it from Kafka. The
 * sentences are our own.
 */
@ExtendWith(BrokerExtension.class)
@Tag("slow")
class StreamsRefusalsIT {
    private static final int HEARTBEAT = 1;
    private static final int FIND = 6;
    private static final byte MISSING_SOURCE_TOPICS = 1;
    private static final byte INCORRECTLY_PARTITIONED_TOPICS = 2;
    private static final byte MISSING_INTERNAL_TOPICS = 3;

    private static final Set<Short> WAITS = Set.of(
            Errors.NOT_COORDINATOR.code(),
            Errors.COORDINATOR_NOT_AVAILABLE.code(),
            Errors.COORDINATOR_LOAD_IN_PROGRESS.code());

    private final String group = "shop-" + UUID.randomUUID();

    private static Subtopology part(String id, String... sources) {
        return new Subtopology().setSubtopologyId(id).setSourceTopics(List.of(sources));
    }

    private TopicInfo internal(String name, int partitions) {
        return new TopicInfo().setName(group + "-" + name).setPartitions(partitions);
    }

    private StreamsGroupHeartbeatResponseData join(TestBroker broker, Subtopology... parts) {
        awaitCoordinator(broker);
        try (WireClient wire = new WireClient(broker.port())) {
            return heartbeat(wire, parts);
        }
    }

    /** Has the topic of groups created, and waits until its partition is served. */
    private void awaitCoordinator(TestBroker broker) {
        try (WireClient wire = new WireClient(broker.port())) {
            var find = new FindCoordinatorRequestData().setCoordinatorKeys(List.of(group));
            Await.until("the group is coordinated", () -> {
                var found = (FindCoordinatorResponseData) wire.ask(ApiKeys.FIND_COORDINATOR, FIND, find);
                return found.coordinators().get(0).errorCode() == 0
                        && !WAITS.contains(heartbeat(wire).errorCode());
            });
        }
    }

    /** Asks to join; without parts of a topology it is refused. */
    private StreamsGroupHeartbeatResponseData heartbeat(WireClient wire, Subtopology... parts) {
        return (StreamsGroupHeartbeatResponseData) wire.ask(
                ApiKeys.STREAMS_GROUP_HEARTBEAT,
                HEARTBEAT,
                new StreamsGroupHeartbeatRequestData()
                        .setGroupId(group)
                        .setMemberId("member")
                        .setProcessId("process")
                        .setRebalanceTimeoutMs(parts.length == 0 ? -1 : 30_000)
                        .setClientTags(List.of())
                        .setActiveTasks(List.of())
                        .setStandbyTasks(List.of())
                        .setWarmupTasks(List.of())
                        .setTopology(new Topology().setSubtopologies(List.of(parts))));
    }

    /** Kafka's code for it, once its coordinator knows the topics; the words are compared where they are ours. */
    private void assertStatus(TestBroker broker, Subtopology part, int code, String... words) {
        Await.untilAsserted("the status is told", () -> {
            StreamsGroupHeartbeatResponseData answer = join(broker, part);
            assertThat(answer.errorCode()).isZero();
            assertThat(answer.status()).extracting(Status::statusCode).contains((byte) code);
            if (!BrokerExtension.targetIsKafka()) {
                assertThat(answer.status().get(0).statusDetail()).contains(words);
            }
        });
    }

    private static void assertInvalid(StreamsGroupHeartbeatResponseData answer, String... words) {
        assertThat(Errors.forCode(answer.errorCode())).isEqualTo(Errors.STREAMS_INVALID_TOPOLOGY);
        if (!BrokerExtension.targetIsKafka()) {
            assertThat(answer.errorMessage()).contains(words);
        }
    }

    @Test
    void saysWhichSourcesAreMissing(TestBroker broker) throws Exception {
        assertStatus(broker, part("0", group + "-nowhere"), MISSING_SOURCE_TOPICS, group + "-nowhere");

        try (ChildProcess tasks =
                InProcessCommand.run("group", "tasks", group, "--bootstrap-server", broker.bootstrap())) {
            assertThat(tasks.awaitExit(ClientSession.PATIENCE)).isZero();
            assertThat(tasks.stdout()).contains("source topics exist: " + group + "-nowhere");
        }
    }

    @Test
    void saysWhichSourcesDoNotFitEachOther(ClientSession session) throws Exception {
        String orders = session.topic(4, Map.of());
        String payments = session.topic(3, Map.of());
        Subtopology joining = part("0", orders, payments)
                .setCopartitionGroups(List.of(new CopartitionGroup().setSourceTopics(List.of((short) 0, (short) 1))));

        assertStatus(
                session.broker(),
                joining,
                INCORRECTLY_PARTITIONED_TOPICS,
                orders + "=4",
                payments + "=3",
                "co-partitioned");
    }

    @Test
    void saysWhenATopicOfTheApplicationHasAnotherWidth(ClientSession session) throws Exception {
        String orders = session.topic(4, Map.of());
        session.create(group + "-counts", 2, Map.of());
        Subtopology counting = part("0", orders).setStateChangelogTopics(List.of(internal("counts", 0)));

        assertStatus(
                session.broker(), counting, INCORRECTLY_PARTITIONED_TOPICS, group + "-counts", "expected 4, found 2");
    }

    @Test
    void refusesTopologiesThatContradictThemselves(ClientSession session) throws Exception {
        TestBroker broker = session.broker();
        String orders = session.topic(4, Map.of());
        Subtopology loop = part("0")
                .setRepartitionSourceTopics(List.of(internal("a", 0)))
                .setRepartitionSinkTopics(List.of(group + "-b"));
        Subtopology back = part("1")
                .setRepartitionSourceTopics(List.of(internal("b", 0)))
                .setRepartitionSinkTopics(List.of(group + "-a"));
        Subtopology counted = part("0", orders).setStateChangelogTopics(List.of(internal("counts", 7)));

        assertInvalid(join(broker, loop, back), group + "-a", "cycle");
        assertInvalid(join(broker, counted), group + "-counts", "7");
        assertInvalid(join(broker, part("0", "__consumer_offsets")), "__consumer_offsets");
        assertInvalid(join(broker, part("0", "no topic")), "no topic");
    }

    @Test
    void saysWhoMayNotCreateTheTopicsOfTheApplication(@TempDir Path home) throws Exception {
        Map<String, String> guarded = Map.of(
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found", "true");
        try (TestBroker broker = BrokerExtension.brokerIn(home, guarded)) {
            broker.start();
            try (ClientSession session = new ClientSession(broker)) {
                String orders = session.topic(4, Map.of());
                awaitCoordinator(broker);
                session.admin()
                        .createAcls(Stream.of(
                                        rule(ResourceType.TOPIC, "*", AclOperation.ALL, AclPermissionType.ALLOW),
                                        rule(ResourceType.TOPIC, "*", AclOperation.CREATE, AclPermissionType.DENY),
                                        rule(
                                                ResourceType.CLUSTER,
                                                "kafka-cluster",
                                                AclOperation.ALL,
                                                AclPermissionType.ALLOW),
                                        rule(
                                                ResourceType.CLUSTER,
                                                "kafka-cluster",
                                                AclOperation.CREATE,
                                                AclPermissionType.DENY))
                                .toList())
                        .all()
                        .get();
                Subtopology counting = part("0", orders).setStateChangelogTopics(List.of(internal("counts", 0)));

                assertStatus(
                        broker,
                        counting,
                        MISSING_INTERNAL_TOPICS,
                        "Unauthorized to CREATE on topics " + group + "-counts",
                        "Grant User:ANONYMOUS CREATE");
            }
        }
    }

    private static AclBinding rule(
            ResourceType kind, String name, AclOperation operation, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(kind, name, PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", "*", operation, permission));
    }
}
