package io.millrace.feature.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.BrokerExtension;
import io.millrace.testkit.ClientSession;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.Header;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What a share group gives up ends in its dead-letter topic, with everything in it. */
@ExtendWith(BrokerExtension.class)
@Tag("slow")
class DeadLetterIT {
    private static final Duration TURN = Duration.ofMillis(200);

    private final String id = UUID.randomUUID().toString();
    private final String groupId = "share-" + id;
    private final String letters = "dlq." + id;

    private void configure(ClientSession session, Map<String, String> more) throws Exception {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("share.auto.offset.reset", "earliest");
        settings.put("errors.deadletterqueue.topic.name", letters);
        List<AlterConfigOp> changes = settings.entrySet().stream()
                .map(setting -> new AlterConfigOp(
                        new ConfigEntry(setting.getKey(), setting.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        session.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, groupId), changes))
                .all()
                .get();
    }

    private KafkaShareConsumer<String, String> member(ClientSession session, String topic) {
        KafkaShareConsumer<String, String> member = session.shareConsumer(Map.of(
                "group.id", groupId,
                "client.id", "worker",
                "share.acknowledgement.mode", "explicit",
                "share.acquire.mode", "record_limit",
                "max.poll.records", 1));
        member.subscribe(List.of(topic));
        return member;
    }

    private static ConsumerRecord<String, String> next(KafkaShareConsumer<String, String> member) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        Await.until("a record comes", ClientSession.PATIENCE, () -> {
            member.poll(TURN).forEach(records::add);
            return !records.isEmpty();
        });
        return records.get(0);
    }

    private void createLetters(ClientSession session) throws Exception {
        session.create(letters, 1, Map.of("errors.deadletterqueue.group.enable", "true"));
    }

    private static Map<String, String> headers(ConsumerRecord<String, String> record) {
        Map<String, String> headers = new LinkedHashMap<>();
        for (Header header : record.headers()) {
            headers.put(header.key(), new String(header.value(), StandardCharsets.UTF_8));
        }
        return headers;
    }

    @Test
    void aPoisonMessageKeepsEverythingAndSaysWhyItDied(ClientSession session) throws Exception {
        configure(session, Map.of("share.delivery.count.limit", "2"));
        createLetters(session);
        String topic = session.topic(1, Map.of("retention.ms", "-1"));
        try (KafkaProducer<String, String> producer = session.producer(Map.of())) {
            ProducerRecord<String, String> rejected = new ProducerRecord<>(topic, 0, 1_234L, "k0", "v0");
            rejected.headers().add("trace", "a".getBytes(StandardCharsets.UTF_8));
            producer.send(rejected).get();
            producer.send(new ProducerRecord<>(topic, 0, 5_678L, "k1", "v1")).get();
        }
        var member = member(session, topic);

        member.acknowledge(next(member), AcknowledgeType.REJECT);
        member.commitSync();
        for (int attempt = 1; attempt <= 2; attempt++) {
            member.acknowledge(next(member), AcknowledgeType.RELEASE);
            member.commitSync();
        }
        List<ConsumerRecord<String, String>> found = session.read(letters, 0, 2);

        String topicId = session.admin()
                .describeTopics(List.of(topic))
                .allTopicNames()
                .get()
                .values()
                .iterator()
                .next()
                .topicId()
                .toString();
        assertThat(found).extracting(ConsumerRecord::key).containsExactly("k0", "k1");
        assertThat(found).extracting(ConsumerRecord::value).containsExactly("v0", "v1");
        assertThat(headers(found.get(0)))
                .containsExactly(
                        Map.entry("trace", "a"),
                        Map.entry("__dlq.errors.topic", topic),
                        Map.entry("__dlq.errors.partition", "0"),
                        Map.entry("__dlq.errors.offset", "0"),
                        Map.entry("__dlq.errors.group", groupId),
                        Map.entry("__dlq.errors.delivery.count", "1"),
                        Map.entry("__dlq.errors.message", "Offset rejected by client."),
                        Map.entry("dlq.reason", "rejected"),
                        Map.entry("dlq.member", "worker@127.0.0.1"),
                        Map.entry("dlq.timestamp", "1234"),
                        Map.entry("dlq.topic.id", topicId));
        assertThat(headers(found.get(1)))
                .containsEntry("__dlq.errors.message", "Offset delivery count exceeded the threshold.")
                .containsEntry("__dlq.errors.delivery.count", "2")
                .containsEntry("dlq.reason", "delivery-limit")
                .containsEntry("dlq.timestamp", "5678");
    }

    @Test
    void lettersWaitForATopicThatIsNotThere(ClientSession session) throws Exception {
        configure(session, Map.of());
        String topic = session.topic(1, Map.of());
        session.fill(topic, 2);
        var member = member(session, topic);

        member.acknowledge(next(member), AcknowledgeType.REJECT);
        member.commitSync();
        member.acknowledge(next(member));
        member.commitSync();
        member.close();
        createLetters(session);

        assertThat(session.read(letters, 0, 1))
                .extracting(ConsumerRecord::value)
                .containsExactly("v0");
    }
}
