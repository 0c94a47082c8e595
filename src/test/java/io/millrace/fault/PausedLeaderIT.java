package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.WireClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader resumes after it was replaced, and cannot catch up because the other brokers are paused in turn. */
@Tag("fault")
class PausedLeaderIT {
    private static final String TOPIC = "orders";
    private static final long NO_OFFSET = -1;

    @Test
    void returnsNeitherEndOffsetsNorGroups(@TempDir Path home) throws Exception {
        try (FatJarCluster brokers = new FatJarCluster(home, 3, Map.of("offsets.topic.num.partitions", "3"))) {
            brokers.start(1, 2, 3);
            brokers.createTopics(new NewTopic(TOPIC, Map.of(0, List.of(3, 1, 2))));
            FatJarNode former = brokers.node(3);
            HttpProbe http = HttpProbe.unvalidated(former.http());
            String group = groupCoordinatedBy(former);
            produce(former);
            Await.until("the first leader has the record", () -> endOffset(former) == 1);
            signal(brokers, "STOP", 3);
            Await.until("a new leader is elected", () -> endOffset(brokers, 1, 2) == 1);
            produce(brokers.node(1));
            signal(brokers, "STOP", 1, 2);

            signal(brokers, "CONT", 3);

            assertThat(endOffset(former)).isEqualTo(NO_OFFSET);
            HttpProbe.Answer offsets = http.get("/topics/" + TOPIC + "/partitions/0/offsets");
            assertThat(offsets.status()).as(offsets.body()).isGreaterThanOrEqualTo(500);
            assertThat(describeError(former, group)).isEqualTo(Errors.NOT_COORDINATOR);
            signal(brokers, "CONT", 1, 2);
            Await.untilAsserted(
                    "a leader responds again",
                    () -> assertThat(endOffset(brokers, 1, 2)).isEqualTo(2));
        }
    }

    private static String groupCoordinatedBy(FatJarNode broker) {
        try (WireClient wire = broker.wire()) { // Creates the offsets topic.
            wire.ask(ApiKeys.FIND_COORDINATOR, 3, new FindCoordinatorRequestData().setKey("a"));
        }
        List<String> served = new ArrayList<>();
        Await.until(
                "the broker coordinates a group",
                () -> served.addAll(Stream.of("a", "b", "c")
                        .filter(group -> describeError(broker, group) == Errors.NONE)
                        .toList()));
        return served.get(0);
    }

    private static Errors describeError(FatJarNode broker, String group) {
        try (WireClient wire = broker.wire()) {
            var response = (DescribeGroupsResponseData)
                    wire.ask(ApiKeys.DESCRIBE_GROUPS, 5, new DescribeGroupsRequestData().setGroups(List.of(group)));
            return Errors.forCode(response.groups().get(0).errorCode());
        }
    }

    private static void signal(FatJarCluster brokers, String signal, int... nodeIds) throws Exception {
        for (int nodeId : nodeIds) {
            brokers.node(nodeId).process().signal(signal);
        }
    }

    private static void produce(FatJarNode broker) throws Exception {
        try (var producer = Clients.producer(broker.bootstrap(), Map.of("request.timeout.ms", 3_000))) {
            producer.send(new ProducerRecord<>(TOPIC, "record")).get();
        }
    }

    private static long endOffset(FatJarCluster brokers, int one, int other) {
        return Math.max(endOffset(brokers.node(one)), endOffset(brokers.node(other)));
    }

    private static long endOffset(FatJarNode broker) {
        var latest = new ListOffsetsPartition().setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP);
        var request = new ListOffsetsRequestData()
                .setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID)
                .setTopics(List.of(new ListOffsetsTopic().setName(TOPIC).setPartitions(List.of(latest))));
        try (WireClient wire = broker.wire()) {
            var response = (ListOffsetsResponseData) wire.ask(ApiKeys.LIST_OFFSETS, 7, request);
            return response.topics().get(0).partitions().get(0).offset();
        }
    }
}
