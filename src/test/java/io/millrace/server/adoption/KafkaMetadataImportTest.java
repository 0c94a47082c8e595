package io.millrace.server.adoption;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import io.millrace.metadata.MetadataChange.ClusterIdSet;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.imported.KafkaRecord;
import io.millrace.server.adoption.KafkaMetadata.ConfigResource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KafkaMetadataImportTest {
    private static final TopicId ORDERS = new TopicId(1, 1);
    private static final KafkaRecord USER = new KafkaRecord(
            "UserScramCredentialRecord",
            Map.of(
                    "Name",
                    "ann",
                    "Mechanism",
                    "1",
                    "Salt",
                    "AQ==",
                    "StoredKey",
                    "AQ==",
                    "ServerKey",
                    "AQ==",
                    "Iterations",
                    "4096"));

    private final ClusterState fresh = ClusterState.empty(1);

    @Test
    void takesOverTopicsSettingsProducerIdsAndWhatHasNoMeaningYet() {
        KafkaMetadata kafka = new KafkaMetadata(
                "state 1",
                List.of(topic(ORDERS, 7, Map.of("retention.ms", "-1", "of.the.future", "x"))),
                Map.of(
                        new ConfigResource(ConfigResource.BROKER, ""),
                                Map.of("log.retention.ms", "5", "listeners", "SSL://:1"),
                        new ConfigResource(ConfigResource.BROKER, "1"), Map.of("message.max.bytes", "9"),
                        new ConfigResource(ConfigResource.GROUP, "billing"),
                                Map.of("consumer.session.timeout.ms", "50000"),
                        new ConfigResource(ConfigResource.CLIENT_METRICS, "slow"),
                                Map.of("interval.ms", "1000", "of.the.future", "y")),
                3_000,
                List.of(USER));

        ClusterState after =
                fresh.apply(KafkaMetadataImport.decide(fresh, kafka, 1).changes());

        TopicRegistration orders = after.image().topic(ORDERS).orElseThrow();
        assertThat(orders.overrides()).isEqualTo(Map.of("retention.ms", "-1"));
        assertThat(orders.partitions()).containsExactly(partition(1, 8));
        assertThat(after.image().dynamicConfigs().brokers())
                .isEqualTo(Map.of(-1, Map.of("log.retention.ms", "5"), 1, Map.of("message.max.bytes", "9")));
        assertThat(after.image().dynamicConfigs().groups())
                .isEqualTo(Map.of("billing", Map.of("consumer.session.timeout.ms", "50000")));
        assertThat(after.image().dynamicConfigs().clientMetrics())
                .isEqualTo(Map.of("slow", Map.of("interval.ms", "1000")));
        assertThat(after.nextProducerId()).isEqualTo(3_000 + KafkaMetadataImport.RESERVED_PRODUCER_IDS);
        assertThat(after.imported().records("UserScramCredentialRecord")).containsExactly(USER);
        assertThat(after.imported().records("ConfigRecord"))
                .extracting(record -> record.text("Name"))
                .containsExactlyInAnyOrder("of.the.future", "listeners", "of.the.future");
    }

    @Test
    void aKafkaThatRanSinceTheLastTakeoverKnowsBetter() {
        ClusterState before = fresh.apply(List.of(new ClusterIdSet("here")));
        before = before.apply(KafkaMetadataImport.decide(fresh, kafka("1", 3, Map.of("retention.ms", "1")), 1)
                .changes());

        ClusterState after =
                before.apply(KafkaMetadataImport.decide(before, kafka("2", 3, Map.of("segment.ms", "2")), 1)
                        .changes());

        assertThat(after.image().topic(ORDERS).orElseThrow().overrides()).isEqualTo(Map.of("segment.ms", "2"));
        assertThat(after.image().topic(ORDERS).orElseThrow().partitions()).containsExactly(partition(1, 5));
    }

    @Test
    void aTopicThatKafkaDeletedSinceIsGoneAndOneThatWasMadeHereStays() {
        TopicId ownId = new TopicId(5, 5);
        ClusterState before = fresh.apply(List.of(new ClusterIdSet("here")));
        before = before.apply(
                KafkaMetadataImport.decide(fresh, kafka("1", 3, Map.of()), 1).changes());
        before = before.apply(List.of(
                new TopicCreated(new TopicRegistration(ownId, "made-here", Map.of(), List.of(partition(0, 0))))));

        ClusterState after = before.apply(
                KafkaMetadataImport.decide(before, new KafkaMetadata("2", List.of(), Map.of(), 1, List.of()), 1)
                        .changes());

        assertThat(after.image().topicsById()).containsOnlyKeys(ownId);
    }

    @Test
    void completesWhatAnOlderVersionTookOverAndKeepsWhatWasChangedSince() {
        ClusterState before = fresh.apply(List.of(
                new ClusterIdSet("here"),
                new TopicCreated(
                        new TopicRegistration(ORDERS, "orders", Map.of("retention.ms", "9"), List.of(partition(0, 0)))),
                new BrokerConfigChanged(-1, Map.of("log.retention.ms", "9"))));
        KafkaMetadata kafka = new KafkaMetadata(
                "state 1",
                List.of(topic(ORDERS, 7, Map.of("retention.ms", "1")), topic(new TopicId(2, 2), 7, Map.of())),
                Map.of(
                        new ConfigResource(ConfigResource.BROKER, ""),
                        Map.of("log.retention.ms", "1", "message.max.bytes", "9")),
                3_000,
                List.of());

        ClusterState after =
                before.apply(KafkaMetadataImport.decide(before, kafka, 1).changes());

        assertThat(after.image().topicsById()).containsOnlyKeys(ORDERS);
        assertThat(after.image().topic(ORDERS).orElseThrow().overrides()).isEqualTo(Map.of("retention.ms", "9"));
        assertThat(after.image().topic(ORDERS).orElseThrow().partitions())
                .extracting(PartitionRegistration::leaderEpoch)
                .containsExactly(8);
        assertThat(after.image().dynamicConfigs().brokers())
                .isEqualTo(Map.of(-1, Map.of("log.retention.ms", "9", "message.max.bytes", "9")));
        assertThat(after.nextProducerId()).isEqualTo(3_000 + KafkaMetadataImport.RESERVED_PRODUCER_IDS);
    }

    @Test
    void knowsWhatIsOnOtherBrokersOnly() {
        KafkaMetadata kafka = kafka("1", 3, Map.of());

        assertThat(kafka.partitionsNotOn(1)).isEmpty();
        assertThat(kafka.partitionsNotOn(2)).containsExactly(new TopicPartition("orders", 0));
    }

    @Test
    void givesItsSettingsToATopicThatWasAdoptedWithoutThem() {
        ClusterState before = fresh.apply(List.of(
                new ClusterIdSet("here"),
                new TopicCreated(new TopicRegistration(ORDERS, "orders", Map.of(), List.of(partition(0, 9))))));

        ClusterState after =
                before.apply(KafkaMetadataImport.decide(before, kafka("1", 3, Map.of("retention.ms", "-1")), 1)
                        .changes());

        assertThat(after.image().topic(ORDERS).orElseThrow().overrides()).isEqualTo(Map.of("retention.ms", "-1"));
        assertThat(after.image().topic(ORDERS).orElseThrow().partitions()).containsExactly(partition(0, 9));
    }

    private static KafkaMetadata kafka(String state, int epoch, Map<String, String> settings) {
        return new KafkaMetadata(state, List.of(topic(ORDERS, epoch, settings)), Map.of(), 1, List.of());
    }

    private static TopicRegistration topic(TopicId id, int epoch, Map<String, String> settings) {
        return new TopicRegistration(
                id, "orders", settings, List.of(new PartitionRegistration(0, 3, epoch, 0, List.of(3, 1), List.of(3))));
    }

    private static PartitionRegistration partition(int partitionEpoch, int leaderEpoch) {
        return new PartitionRegistration(0, 1, leaderEpoch, partitionEpoch, List.of(1), List.of(1));
    }
}
