package io.millrace.ageing;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;

/**
 * A classic, a consumer and a share group, each with one member for the whole run. The members change their subscription in each round,
 * which advances the group's epoch. Owned by one activity.
 */
final class LastingGroups implements AutoCloseable {
    static final String CLASSIC = "classic";
    static final String CONSUMER = "consumer";
    static final String SHARE = "share";

    private static final int EPOCHS_PER_ROUND_MAX = 6;

    private final Map<String, Integer> epochs = new HashMap<>();
    private final Set<String> wrapped = new HashSet<>();
    private final Admin admin;
    private final CheckedRecords records;
    private final List<KafkaConsumer<String, String>> consumers;
    private final KafkaShareConsumer<String, String> worker;

    LastingGroups(AgeingCluster cluster, CheckedRecords records) {
        this.admin = cluster.admin();
        this.records = records;
        consumers = Stream.of(CLASSIC, CONSUMER)
                .map(protocol -> Clients.consumer(
                        cluster.bootstrap(),
                        Map.of("group.id", protocol, "group.protocol", protocol, "auto.offset.reset", "earliest")))
                .toList();
        worker = Clients.shareConsumer(
                cluster.bootstrap(), Map.of("group.id", SHARE, "share.acknowledgement.mode", "explicit"));
    }

    void round(long number, Random random) throws Exception {
        List<String> topics = number % 2 == 0
                ? List.of(CheckedRecords.COMPACTED)
                : List.of(CheckedRecords.COMPACTED, Disruptions.ELECTED);
        for (KafkaConsumer<String, String> consumer : consumers) {
            consumer.subscribe(topics);
            Await.until("the member has its new assignment", () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(records::check);
                return consumer.assignment().stream()
                                .map(TopicPartition::topic)
                                .distinct()
                                .count()
                        == topics.size();
            });
            consumer.commitSync();
            noteEpoch(
                    consumer.groupMetadata().groupId(), consumer.groupMetadata().generationId());
        }
        worker.subscribe(topics);
        work(worker, records, random);
        noteEpoch(
                SHARE,
                admin.describeShareGroups(List.of(SHARE))
                        .all()
                        .get()
                        .values()
                        .iterator()
                        .next()
                        .groupEpoch());
    }

    /** Takes some records from a share group, and accepts, releases or rejects them. */
    static void work(KafkaShareConsumer<String, String> worker, CheckedRecords records, Random random) {
        for (var record : Await.until(
                "the share consumer gets records",
                Await.PATIENCE,
                () -> worker.poll(Duration.ofSeconds(1)),
                polled -> !polled.isEmpty())) {
            records.check(record);
            int fate = random.nextInt(10);
            worker.acknowledge(
                    record,
                    fate == 0 ? AcknowledgeType.REJECT : fate == 1 ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
        }
        worker.commitSync();
    }

    /** Returns whether the epoch of a group has gone from the last value to a low one. A group that is created again does not count. */
    boolean hasWrapped(String group) {
        return wrapped.contains(group);
    }

    private void noteEpoch(String group, int epoch) {
        Integer before = epochs.put(group, epoch);
        if (before != null
                && before > Integer.MAX_VALUE - EPOCHS_PER_ROUND_MAX
                && epoch > 0
                && epoch < EPOCHS_PER_ROUND_MAX) {
            wrapped.add(group);
        }
    }

    @Override
    public void close() {
        consumers.forEach(KafkaConsumer::close);
        worker.close();
    }
}
