package io.millrace.feature.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.WireClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A share consumer that is killed while it waits for records. */
class GoneShareConsumerTest {
    private static final String NAME = "jobs";
    /** Less than locks last unless told. */
    private static final Duration SOON = Duration.ofSeconds(15);

    @Test
    void takesNoRecordsWithIt(@TempDir Path home) throws Exception {
        try (HttpNode node = HttpNode.start(home);
                Admin admin = Clients.admin(node.bootstrap());
                var producer = Clients.producer(node.bootstrap(), Map.of());
                KafkaShareConsumer<String, String> other =
                        Clients.shareConsumer(node.bootstrap(), Map.of("group.id", NAME))) {
            Uuid topicId = prepare(admin);
            producer.send(new ProducerRecord<>(NAME, "before")).get();
            other.subscribe(List.of(NAME));
            assertThat(next(other)).isEqualTo("before");
            other.commitSync();
            String[] address = node.bootstrap().split(":", 2);
            try (WireClient gone = new WireClient(address[0], Integer.parseInt(address[1]))) {
                gone.send(ApiKeys.SHARE_FETCH, 1, 1, waiting(topicId));
            }

            producer.send(new ProducerRecord<>(NAME, "after")).get();

            assertThat(next(other)).isEqualTo("after");
        }
    }

    @Test
    void freesItsSessionForAConsumerWithALongMaximumWait(@TempDir Path home) throws Exception {
        try (HttpNode node = HttpNode.start(home, "group.share.max.share.sessions", "1");
                Admin admin = Clients.admin(node.bootstrap())) {
            Uuid topicId = prepare(admin);
            String[] address = node.bootstrap().split(":", 2);
            try (WireClient next = new WireClient(address[0], Integer.parseInt(address[1]))) {
                try (WireClient gone = new WireClient(address[0], Integer.parseInt(address[1]))) {
                    Await.until("the only session is open", () -> open(gone, topicId, 0) == Errors.NONE);

                    assertThat(open(next, topicId, Integer.MAX_VALUE)).isEqualTo(Errors.SHARE_SESSION_LIMIT_REACHED);
                }

                Await.until("the session is free", () -> open(next, topicId, 0) == Errors.NONE);
            }
        }
    }

    private static Errors open(WireClient client, Uuid topicId, int maxWaitMs) {
        ShareFetchResponseData response = (ShareFetchResponseData)
                client.ask(ApiKeys.SHARE_FETCH, 1, waiting(topicId).setMaxWaitMs(maxWaitMs));
        return Errors.forCode(response.errorCode());
    }

    private static Uuid prepare(Admin admin) throws Exception {
        AlterConfigOp earliest =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, NAME), List.of(earliest)))
                .all()
                .get();
        return admin.createTopics(List.of(new NewTopic(NAME, 1, (short) 1)))
                .topicId(NAME)
                .get();
    }

    private static String next(KafkaShareConsumer<String, String> consumer) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        Await.until("a record comes", SOON, () -> {
            consumer.poll(Duration.ofMillis(200)).forEach(records::add);
            return !records.isEmpty();
        });
        return records.get(0).value();
    }

    private static ShareFetchRequestData waiting(Uuid topicId) {
        var topics = new ShareFetchRequestData.FetchTopicCollection();
        var partitions = new ShareFetchRequestData.FetchPartitionCollection();
        partitions.add(new FetchPartition().setPartitionIndex(0));
        topics.add(new FetchTopic().setTopicId(topicId).setPartitions(partitions));
        return new ShareFetchRequestData()
                .setGroupId(NAME)
                .setMemberId(Uuid.randomUuid().toString())
                .setShareSessionEpoch(0)
                .setMaxWaitMs((int) SOON.toMillis())
                .setMinBytes(1)
                .setMaxBytes(1 << 20)
                .setMaxRecords(100)
                .setBatchSize(100)
                .setTopics(topics);
    }
}
