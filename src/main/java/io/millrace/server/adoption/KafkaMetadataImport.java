package io.millrace.server.adoption;

import io.millrace.common.TopicId;
import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.key.ConfigTable;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import io.millrace.metadata.MetadataChange.ClientMetricsChanged;
import io.millrace.metadata.MetadataChange.DeletedTopicForgotten;
import io.millrace.metadata.MetadataChange.GroupConfigChanged;
import io.millrace.metadata.MetadataChange.KafkaImported;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.MetadataChange.PartitionsAdded;
import io.millrace.metadata.MetadataChange.ProducerIdsAllocated;
import io.millrace.metadata.MetadataChange.TopicConfigChanged;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.MetadataChange.TopicDeleted;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.startup.LogAdoption;
import io.millrace.metadata.imported.ImportedKafkaMetadata;
import io.millrace.metadata.imported.KafkaRecord;
import io.millrace.server.adoption.KafkaMetadata.ConfigResource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * Computes the changes that import Kafka's metadata into a standalone broker running on Kafka's data directory. If
 * Kafka was the last to run, everything is imported. Confined to one decision.
 */
public final class KafkaMetadataImport {
    /**
     * The number of producer IDs reserved for Kafka. After a rollback Kafka resumes from its own next ID, and must not
     * reach the IDs allocated here. At 100 per second, the reserve lasts 300 years.
     */
    static final long RESERVED_PRODUCER_IDS = 1L << 40;

    private static final String TOPIC_RECORD = "TopicRecord";

    private final ClusterState state;
    private final KafkaMetadata kafka;
    private final int nodeId;

    /**
     * Whether Millrace ran last, in a version that imported only topics. Local changes made since then take precedence.
     */
    private final boolean completing;

    private final List<MetadataChange> changes = new ArrayList<>();
    private final List<KafkaRecord> kept;

    private KafkaMetadataImport(ClusterState state, KafkaMetadata kafka, int nodeId) {
        this.state = state;
        this.kafka = kafka;
        this.nodeId = nodeId;
        this.completing =
                !state.image().clusterId().isEmpty() && state.imported().equals(ImportedKafkaMetadata.NONE);
        this.kept = new ArrayList<>(kafka.others());
    }

    /** Returns the changes. The reply is the metadata that is retained without being interpreted. */
    public static Decision<ImportedKafkaMetadata> decide(ClusterState state, KafkaMetadata kafka, int nodeId) {
        KafkaMetadataImport takeover = new KafkaMetadataImport(state, kafka, nodeId);
        takeover.deleteWhatKafkaDeleted();
        kafka.topics().forEach(takeover::importTopic);
        kafka.configs().forEach(takeover::importConfigs);
        takeover.changes.add(new ProducerIdsAllocated(kafka.nextProducerId() + RESERVED_PRODUCER_IDS));
        ImportedKafkaMetadata legacy = new ImportedKafkaMetadata(kafka.source(), takeover.kept);
        takeover.changes.add(new KafkaImported(legacy));
        return new Decision<>(takeover.changes, legacy);
    }

    /** Returns the IDs of the topics that Kafka had at the last import. */
    public static Set<TopicId> topics(ImportedKafkaMetadata legacy) {
        return legacy.records(TOPIC_RECORD).stream()
                .flatMap(record -> TopicId.parse(record.text("TopicId")).stream())
                .collect(Collectors.toSet());
    }

    /**
     * Deletes the topics that Kafka had at the last import but no longer has. Topics created here were never known to
     * Kafka and are kept.
     */
    private void deleteWhatKafkaDeleted() {
        Set<TopicId> gone = new HashSet<>(topics(state.imported()));
        kafka.topics().forEach(topic -> gone.remove(topic.id()));
        gone.stream()
                .filter(state.image().topicsById()::containsKey)
                .forEach(id -> changes.add(new TopicDeleted(id, List.of(nodeId))));
    }

    private void importTopic(TopicRegistration theirs) {
        kept.add(new KafkaRecord(
                TOPIC_RECORD,
                Map.of("Name", theirs.name(), "TopicId", theirs.id().toString())));
        Map<String, String> settings = supportedConfigs(
                new ConfigResource(ConfigResource.TOPIC, theirs.name()),
                theirs.overrides(),
                (key, value) -> ConfigTable.TOPIC.validationError(key, value).isEmpty());
        Optional<TopicRegistration> ours = state.image().topic(theirs.id());
        if (ours.isPresent()) {
            update(ours.get(), theirs, settings);
        } else if (!completing) {
            state.image()
                    .topic(theirs.name())
                    .ifPresent(other -> changes.add(new TopicDeleted(other.id(), List.of(nodeId))));
            changes.add(new DeletedTopicForgotten(theirs.id()));
            changes.add(new TopicCreated(new TopicRegistration(
                    theirs.id(),
                    theirs.name(),
                    settings,
                    theirs.partitions().stream()
                            .map(partition -> asLocalPartition(partition, partition.leaderEpoch()))
                            .toList())));
        }
    }

    private void update(TopicRegistration ours, TopicRegistration theirs, Map<String, String> importConfigs) {
        if ((!completing || LogAdoption.lacksConfigs(ours)) && !ours.overrides().equals(importConfigs)) {
            changes.add(new TopicConfigChanged(ours.id(), importConfigs));
        }
        for (PartitionRegistration partition : theirs.partitions()) {
            if (partition.partition() >= ours.partitions().size()) {
                changes.add(
                        new PartitionsAdded(ours.id(), List.of(asLocalPartition(partition, partition.leaderEpoch()))));
                continue;
            }
            int ourEpoch = ours.partitions().get(partition.partition()).leaderEpoch();
            if (!completing || ourEpoch <= partition.leaderEpoch()) {
                changes.add(new PartitionChanged(
                        ours.id(), asLocalPartition(partition, Math.max(ourEpoch, partition.leaderEpoch()))));
            }
        }
    }

    /** Returns the partition with this broker as its only replica, in the leader epoch after {@code lastEpoch}. */
    private PartitionRegistration asLocalPartition(PartitionRegistration theirs, int lastEpoch) {
        return new PartitionRegistration(
                theirs.partition(),
                nodeId,
                lastEpoch + 1,
                theirs.partitionEpoch() + 1,
                List.of(nodeId),
                List.of(nodeId));
    }

    private void importConfigs(ConfigResource owner, Map<String, String> theirs) {
        switch (owner.type()) {
            case ConfigResource.BROKER -> {
                int node = owner.name().isEmpty() ? ClusterImage.CLUSTER_DEFAULT : Integer.parseInt(owner.name());
                Map<String, String> settings = supportedConfigs(owner, theirs, KafkaMetadataImport::isDynamic);
                Map<String, String> ours =
                        state.image().dynamicConfigs().brokers().getOrDefault(node, Map.of());
                changes.add(new BrokerConfigChanged(node, merged(ours, settings)));
            }
            case ConfigResource.GROUP -> {
                Map<String, String> settings = supportedConfigs(
                        owner,
                        theirs,
                        (key, value) ->
                                ConfigTable.GROUP.validationError(key, value).isEmpty());
                Map<String, String> ours =
                        state.image().dynamicConfigs().groups().getOrDefault(owner.name(), Map.of());
                changes.add(new GroupConfigChanged(owner.name(), merged(ours, settings)));
            }
            case ConfigResource.CLIENT_METRICS -> {
                Map<String, String> settings = supportedConfigs(
                        owner,
                        theirs,
                        (key, value) -> ConfigTable.CLIENT_METRICS
                                .validationError(key, value)
                                .isEmpty());
                Map<String, String> ours =
                        state.image().dynamicConfigs().clientMetrics().getOrDefault(owner.name(), Map.of());
                changes.add(new ClientMetricsChanged(owner.name(), merged(ours, settings)));
            }
            default -> supportedConfigs(owner, theirs, (key, value) -> false);
        }
    }

    private Map<String, String> merged(Map<String, String> ours, Map<String, String> theirs) {
        Map<String, String> merged = new HashMap<>(theirs);
        if (completing) {
            merged.putAll(ours);
        }
        return merged;
    }

    private static boolean isDynamic(String key, String value) {
        return ConfigTable.findBrokerKey(key)
                .filter(ConfigKey::isDynamic)
                .filter(known -> known.validationError(value).isEmpty())
                .isPresent();
    }

    /** Returns the supported configs. The others are retained unchanged. */
    private Map<String, String> supportedConfigs(
            ConfigResource owner, Map<String, String> theirs, BiPredicate<String, String> known) {
        Map<String, String> usable = new HashMap<>();
        theirs.forEach((key, value) -> {
            if (known.test(key, value)) {
                usable.put(key, value);
            } else {
                kept.add(new KafkaRecord(
                        "ConfigRecord",
                        Map.of(
                                "ResourceType",
                                Integer.toString(owner.type()),
                                "ResourceName",
                                owner.name(),
                                "Name",
                                key,
                                "Value",
                                value)));
            }
        });
        return usable;
    }
}
