package io.millrace.feature.queues;

import static io.millrace.testkit.ClientSession.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.BrokerExtension;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.WireClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Share groups, as Java consumers and administrators work with them. */
@ExtendWith(BrokerExtension.class)
@NullUnmarked // A response that lacks what a test looks up should fail that test.
@Tag("slow")
class ShareConsumerIT {
    private static final Duration TURN = Duration.ofMillis(200);

    private final String groupId = "share-" + UUID.randomUUID();

    private void configure(ClientSession session, Map<String, String> settings) throws Exception {
        List<AlterConfigOp> changes = settings.entrySet().stream()
                .map(setting -> new AlterConfigOp(
                        new ConfigEntry(setting.getKey(), setting.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        session.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, groupId), changes))
                .all()
                .get();
    }

    private KafkaShareConsumer<String, String> member(ClientSession session, String topic, Map<String, Object> own) {
        Map<String, Object> all = new HashMap<>(own);
        all.put("group.id", groupId);
        KafkaShareConsumer<String, String> member = session.shareConsumer(all);
        member.subscribe(List.of(topic));
        return member;
    }

    private static List<ConsumerRecord<String, String>> poll(KafkaShareConsumer<String, String> member, int count) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        Await.until(count + " records come", ClientSession.PATIENCE, () -> {
            member.poll(TURN).forEach(records::add);
            return records.size() >= count;
        });
        return records;
    }

    private static List<ConsumerRecord<String, String>> pollFor(
            KafkaShareConsumer<String, String> member, Duration duration) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        long endNanos = System.nanoTime() + duration.toNanos();
        while (System.nanoTime() < endNanos) {
            member.poll(TURN).forEach(records::add);
        }
        return records;
    }

    private static List<String> values(List<ConsumerRecord<String, String>> records) {
        return records.stream().map(ConsumerRecord::value).toList();
    }

    private Map<TopicPartition, SharePartitionOffsetInfo> offsets(ClientSession session) throws Exception {
        return session.admin()
                .listShareGroupOffsets(Map.of(groupId, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(groupId)
                .get();
    }

    @Test
    void aGroupThatNobodyKnowsIsNowhere(ClientSession session) throws Exception {
        assertThat(offsets(session)).isEmpty();
    }

    @Test
    void twoMembersDivideTheRecordsOfOnePartition(ClientSession session) throws Exception {
        configure(session, Map.of("share.auto.offset.reset", "earliest"));
        String topic = session.topic(1, Map.of());
        var first = member(session, topic, Map.of("max.poll.records", 10));
        var second = member(session, topic, Map.of("max.poll.records", 10));
        List<String> ofFirst = new ArrayList<>();
        List<String> ofSecond = new ArrayList<>();
        Await.until("both are members", () -> {
            first.poll(TURN);
            second.poll(TURN);
            return session.admin().describeShareGroups(List.of(groupId)).all().get().get(groupId).members().stream()
                            .filter(member ->
                                    !member.assignment().topicPartitions().isEmpty())
                            .count()
                    == 2;
        });

        for (int round = 0; round < 20; round++) {
            session.fill(topic, 10);
        }
        Await.until("all records come", () -> {
            first.poll(TURN).forEach(record -> ofFirst.add(record.offset() + ""));
            second.poll(TURN).forEach(record -> ofSecond.add(record.offset() + ""));
            return ofFirst.size() + ofSecond.size() >= 200;
        });

        assertThat(ofFirst).isNotEmpty();
        assertThat(ofSecond).isNotEmpty();
        Set<String> all = new HashSet<>(ofFirst);
        all.addAll(ofSecond);
        assertThat(all).hasSize(200);
    }

    @Test
    void deliversAgainWhatIsReleasedAndNothingElse(ClientSession session) throws Exception {
        configure(session, Map.of("share.auto.offset.reset", "earliest"));
        String topic = session.topic(1, Map.of());
        session.fill(topic, 4);
        var member = member(session, topic, Map.of("share.acknowledgement.mode", "explicit"));

        List<ConsumerRecord<String, String>> first = poll(member, 4);
        member.acknowledge(first.get(0), AcknowledgeType.ACCEPT);
        member.acknowledge(first.get(1), AcknowledgeType.RELEASE);
        member.acknowledge(first.get(2), AcknowledgeType.REJECT);
        member.acknowledge(first.get(3), AcknowledgeType.RELEASE);
        assertThat(member.commitSync().values()).containsExactly(Optional.empty());
        List<ConsumerRecord<String, String>> second = poll(member, 2);
        second.forEach(member::acknowledge);
        member.commitSync();

        assertThat(values(first)).containsExactly("v0", "v1", "v2", "v3");
        assertThat(first).extracting(ConsumerRecord::deliveryCount).containsOnly(Optional.of((short) 1));
        assertThat(values(second)).containsExactly("v1", "v3");
        assertThat(second).extracting(ConsumerRecord::deliveryCount).containsOnly(Optional.of((short) 2));
        assertThat(pollFor(member, Duration.ofSeconds(1))).isEmpty();
    }

    @Test
    void givesUpWhatIsReleasedTooOften(ClientSession session) throws Exception {
        configure(session, Map.of("share.auto.offset.reset", "earliest", "share.delivery.count.limit", "2"));
        String topic = session.topic(1, Map.of());
        session.fill(topic, 1);
        var member = member(session, topic, Map.of("share.acknowledgement.mode", "explicit"));

        for (int attempt = 1; attempt <= 2; attempt++) {
            member.acknowledge(poll(member, 1).get(0), AcknowledgeType.RELEASE);
            member.commitSync();
        }
        List<ConsumerRecord<String, String>> third = pollFor(member, Duration.ofSeconds(1));
        session.fill(topic, 2);

        assertThat(third).isEmpty();
        assertThat(poll(member, 2)).extracting(ConsumerRecord::offset).containsExactly(1L, 2L);
    }

    @Test
    void deliversAgainWhatAMemberKeepsTooLong(ClientSession session) throws Exception {
        configure(session, Map.of("share.auto.offset.reset", "earliest", "share.record.lock.duration.ms", "1000"));
        String topic = session.topic(1, Map.of());
        session.fill(topic, 3);
        try (WireClient slow = new WireClient(session.broker().port())) {
            acquireOnce(session, slow, topic);

            List<ConsumerRecord<String, String>> again = poll(member(session, topic, Map.of()), 3);

            assertThat(values(again)).containsExactly("v0", "v1", "v2");
            assertThat(again).extracting(ConsumerRecord::deliveryCount).containsOnly(Optional.of((short) 2));
        }
    }

    /** Acquires the first three records. A Java consumer may have another fetch in flight, which acquires them again when the lock expires. */
    private void acquireOnce(ClientSession session, WireClient wire, String topic) throws Exception {
        session.admin()
                .alterShareGroupOffsets(groupId, Map.of(new TopicPartition(topic, 0), 0L))
                .all()
                .get();
        Uuid topicId = session.admin()
                .describeTopics(List.of(topic))
                .allTopicNames()
                .get()
                .values()
                .iterator()
                .next()
                .topicId();
        var fetched = new ShareFetchRequestData.FetchTopic().setTopicId(topicId);
        fetched.partitions().add(new ShareFetchRequestData.FetchPartition().setPartitionIndex(0));
        var request = new ShareFetchRequestData()
                .setGroupId(groupId)
                .setMemberId(Uuid.randomUuid().toString())
                .setMaxWaitMs(500)
                .setMinBytes(1)
                .setMaxBytes(1 << 20)
                .setMaxRecords(500)
                .setBatchSize(500);
        request.topics().add(fetched);
        long acquired = Await.until(
                "records are acquired",
                Await.PATIENCE,
                () -> ((ShareFetchResponseData) wire.ask(ApiKeys.SHARE_FETCH, 1, request))
                        .responses().stream()
                                .flatMap(response -> response.partitions().stream())
                                .flatMap(partition -> partition.acquiredRecords().stream())
                                .mapToLong(range -> range.lastOffset() - range.firstOffset() + 1)
                                .sum(),
                count -> count > 0);
        assertThat(acquired).isEqualTo(3);
    }

    @Test
    void deliversAtOnceWhatAMemberLeavesBehind(ClientSession session) throws Exception {
        configure(session, Map.of("share.auto.offset.reset", "earliest"));
        String topic = session.topic(1, Map.of());
        session.fill(topic, 3);
        var leaving = member(session, topic, Map.of("share.acknowledgement.mode", "explicit"));
        leaving.acknowledge(poll(leaving, 3).get(0));
        leaving.close();

        assertThat(values(poll(member(session, topic, Map.of()), 2))).containsExactly("v1", "v2");
    }

    @Test
    void showsOnlyWhatIsCommittedWhenToldTo(ClientSession session) throws Exception {
        configure(session, Map.of("share.auto.offset.reset", "earliest", "share.isolation.level", "read_committed"));
        String topic = session.topic(1, Map.of());
        KafkaProducer<String, String> producer = session.producer(Map.of("transactional.id", groupId));
        producer.initTransactions();
        producer.beginTransaction();
        ClientSession.send(producer, Stream.of(new ProducerRecord<>(topic, "no", "aborted")));
        producer.abortTransaction();
        producer.beginTransaction();
        ClientSession.send(producer, Stream.of(new ProducerRecord<>(topic, "yes", "committed")));
        producer.commitTransaction();
        producer.beginTransaction();
        ClientSession.send(producer, Stream.of(new ProducerRecord<>(topic, "later", "open")));
        var member = member(session, topic, Map.of());
        Set<Long> acknowledged = new HashSet<>();
        member.setAcknowledgementCommitCallback(
                (offsets, failure) -> offsets.values().forEach(acknowledged::addAll));

        List<ConsumerRecord<String, String>> before = poll(member, 1);
        before.addAll(pollFor(member, Duration.ofSeconds(1)));
        Await.until("the acknowledgements complete", () -> {
            member.poll(TURN).forEach(before::add);
            return !acknowledged.isEmpty();
        });
        producer.commitTransaction();

        assertThat(values(before)).containsExactly("committed");
        assertThat(acknowledged).as("the record and the markers around it").containsExactlyInAnyOrder(1L, 2L, 3L);
        assertThat(values(poll(member, 1))).containsExactly("open");
    }

    @Test
    void beginsAtTheEndUnlessTold(ClientSession session) throws Exception {
        String topic = session.topic(1, Map.of());
        session.fill(topic, 3);
        var member = member(session, topic, Map.of());
        Await.until("the group has a place", () -> {
            member.poll(TURN);
            return !offsets(session).isEmpty()
                    && offsets(session).get(new TopicPartition(topic, 0)).startOffset() == 3;
        });

        session.fill(topic, 1);

        assertThat(poll(member, 1)).extracting(ConsumerRecord::offset).containsExactly(3L);
    }

    @Test
    void anAdministratorMovesAGroupThatNobodyIsIn(ClientSession session) throws Exception {
        configure(session, Map.of("share.auto.offset.reset", "earliest"));
        String topic = session.topic(1, Map.of());
        TopicPartition partition = new TopicPartition(topic, 0);
        session.fill(topic, 5);
        var admin = session.admin();
        var member = member(session, topic, Map.of());
        poll(member, 5);
        member.commitSync();

        Throwable alive = refusal(
                admin.alterShareGroupOffsets(groupId, Map.of(partition, 2L)).partitionResult(partition));
        member.close();
        SharePartitionOffsetInfo read = offsets(session).get(partition);
        admin.alterShareGroupOffsets(groupId, Map.of(partition, 2L)).all().get();
        SharePartitionOffsetInfo altered = offsets(session).get(partition);
        List<ConsumerRecord<String, String>> again = poll(member(session, topic, Map.of()), 3);

        assertThat(alive).isInstanceOf(GroupNotEmptyException.class);
        assertThat(read.startOffset()).isEqualTo(5);
        assertThat(read.lag()).contains(0L);
        assertThat(altered.startOffset()).isEqualTo(2);
        assertThat(altered.lag()).contains(3L);
        assertThat(values(again)).containsExactly("v2", "v3", "v4");
    }

    @Test
    void isGoneWhenItIsDeleted(ClientSession session) throws Exception {
        configure(session, Map.of("share.auto.offset.reset", "earliest"));
        String topic = session.topic(1, Map.of());
        session.fill(topic, 2);
        var admin = session.admin();
        var member = member(session, topic, Map.of());
        poll(member, 2);
        member.commitSync();

        Throwable alive = refusal(admin.deleteShareGroups(List.of(groupId)).all());
        member.close();
        GroupState empty = admin.describeShareGroups(List.of(groupId))
                .all()
                .get()
                .get(groupId)
                .groupState();
        admin.deleteShareGroups(List.of(groupId)).all().get();

        assertThat(alive).isInstanceOf(GroupNotEmptyException.class);
        assertThat(empty).isEqualTo(GroupState.EMPTY);
        assertThat(refusal(admin.describeShareGroups(List.of(groupId)).all()))
                .isInstanceOf(GroupIdNotFoundException.class);
        assertThat(values(poll(member(session, topic, Map.of()), 2))).containsExactly("v0", "v1");
    }
}
