package io.millrace.server.adoption;

import io.millrace.common.TopicId;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.imported.KafkaRecord;
import io.millrace.server.adoption.KafkaMetadata.ConfigResource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Replays Kafka's metadata records in order, as Kafka's controller does. Confined to the reading of one log. */
final class MetadataReplay {
    /** The leader value in a partition change record that means no leader change. */
    private static final int NO_LEADER_CHANGE = -2;

    private final Map<TopicId, String> names = new LinkedHashMap<>();
    private final Map<TopicId, Map<Integer, PartitionRegistration>> partitions = new HashMap<>();
    private final Map<ConfigResource, Map<String, String>> configs = new HashMap<>();
    private final Map<String, KafkaRecord> others = new LinkedHashMap<>();
    private long nextProducerId;

    /** The records of the open transaction, which are applied only when it ends; null outside a transaction. */
    private @Nullable List<KafkaRecord> transaction;

    void apply(KafkaRecord record) throws CorruptRecordException {
        switch (record.kind()) {
            case "BeginTransactionRecord" -> transaction = new ArrayList<>();
            case "AbortTransactionRecord" -> transaction = null;
            case "EndTransactionRecord" -> {
                List<KafkaRecord> ended = transaction == null ? List.of() : transaction;
                transaction = null;
                for (KafkaRecord each : ended) {
                    replay(each);
                }
            }
            default -> {
                if (transaction == null) {
                    replay(record);
                } else {
                    transaction.add(record);
                }
            }
        }
    }

    private void replay(KafkaRecord record) throws CorruptRecordException {
        switch (record.kind()) {
            case "TopicRecord" -> {
                names.put(topicId(record), record.text("Name"));
                partitions.put(topicId(record), new TreeMap<>());
            }
            case "RemoveTopicRecord" -> {
                partitions.remove(topicId(record));
                configs.remove(new ConfigResource(ConfigResource.TOPIC, String.valueOf(names.remove(topicId(record)))));
            }
            case "PartitionRecord" -> partitionsOf(record).put((int) record.number("PartitionId"), partition(record));
            case "PartitionChangeRecord" -> applyPartitionChange(record);
            case "ConfigRecord" -> applyConfig(record);
            case "ProducerIdsRecord" -> nextProducerId = record.number("NextProducerId");
            case "RemoveAccessControlEntryRecord" -> others.remove("AccessControlEntryRecord" + record.text("Id"));
            case "RemoveUserScramCredentialRecord" ->
                others.remove("UserScramCredentialRecord" + record.text("Name") + ' ' + record.text("Mechanism"));
            case "RemoveDelegationTokenRecord" -> others.remove("DelegationTokenRecord" + record.text("TokenId"));
            default -> keep(record);
        }
    }

    /** Retains an uninterpreted record, replacing any earlier one for the same entity. */
    private void keep(KafkaRecord record) {
        String thing = record.kind()
                + switch (record.kind()) {
                    case "AccessControlEntryRecord" -> record.text("Id");
                    case "UserScramCredentialRecord" -> record.text("Name") + ' ' + record.text("Mechanism");
                    case "DelegationTokenRecord" -> record.text("TokenId");
                    case "ClientQuotaRecord" -> entity(record) + ' ' + record.text("Key");
                    default -> record.text("Name");
                };
        boolean gone = "true".equals(record.fields().get("Remove"))
                || "0".equals(record.fields().get("FeatureLevel"));
        if (gone) {
            others.remove(thing);
        } else {
            others.put(thing, record);
        }
    }

    /** Returns the quota's entity in canonical order. */
    private static String entity(KafkaRecord quota) {
        return IntStream.iterate(0, index -> index + 1)
                .mapToObj(index -> "Entity." + index)
                .takeWhile(path -> quota.fields().containsKey(path + ".EntityType"))
                .map(path ->
                        quota.text(path + ".EntityType") + '=' + quota.fields().get(path + ".EntityName"))
                .sorted()
                .collect(Collectors.joining(","));
    }

    /** Sets a config or, if the value is null, resets it to its default. */
    private void applyConfig(KafkaRecord record) {
        ConfigResource owner = new ConfigResource((int) record.number("ResourceType"), record.text("ResourceName"));
        Map<String, String> own = configs.computeIfAbsent(owner, key -> new TreeMap<>());
        String value = record.fields().get("Value");
        if (value == null) {
            own.remove(record.text("Name"));
        } else {
            own.put(record.text("Name"), value);
        }
    }

    private static PartitionRegistration partition(KafkaRecord record) {
        return new PartitionRegistration(
                (int) record.number("PartitionId"),
                (int) record.number("Leader"),
                (int) record.number("LeaderEpoch"),
                (int) record.number("PartitionEpoch"),
                numbers(record, "Replicas"),
                numbers(record, "Isr"));
    }

    /** A change that names a leader increments the leader epoch, even if the leader is the same. */
    private void applyPartitionChange(KafkaRecord record) throws CorruptRecordException {
        Map<Integer, PartitionRegistration> topic = partitionsOf(record);
        int number = (int) record.number("PartitionId");
        PartitionRegistration before = topic.get(number);
        if (before == null) {
            throw new CorruptRecordException("it changes partition " + number + " of " + names.get(topicId(record))
                    + ", which does not exist at that offset");
        }
        int leader = Integer.parseInt(record.fields().getOrDefault("Leader", Integer.toString(NO_LEADER_CHANGE)));
        List<Integer> replicas = numbers(record, "Replicas");
        topic.put(
                number,
                new PartitionRegistration(
                        number,
                        leader == NO_LEADER_CHANGE ? before.leader() : leader,
                        before.leaderEpoch() + (leader == NO_LEADER_CHANGE ? 0 : 1),
                        before.partitionEpoch() + 1,
                        replicas.isEmpty() ? before.replicas() : replicas,
                        before.isr()));
    }

    private static List<Integer> numbers(KafkaRecord record, String list) {
        return Stream.iterate(0, index -> index + 1)
                .map(index -> record.fields().get(list + '.' + index))
                .takeWhile(value -> value != null)
                .map(Integer::valueOf)
                .toList();
    }

    private Map<Integer, PartitionRegistration> partitionsOf(KafkaRecord record) throws CorruptRecordException {
        Map<Integer, PartitionRegistration> found = partitions.get(topicId(record));
        if (found == null) {
            throw new CorruptRecordException(
                    "it refers to topic ID " + topicId(record) + ", which does not exist at that offset");
        }
        return found;
    }

    private static TopicId topicId(KafkaRecord record) {
        return TopicId.parse(record.text("TopicId")).orElseThrow();
    }

    /** Returns the state after the last record. An unfinished transaction is discarded. */
    KafkaMetadata finish(String source) {
        List<TopicRegistration> topics = new ArrayList<>();
        names.forEach((id, name) -> topics.add(new TopicRegistration(
                id,
                name,
                configs.getOrDefault(new ConfigResource(ConfigResource.TOPIC, name), Map.of()),
                List.copyOf(partitions.getOrDefault(id, new TreeMap<>()).values()))));
        Map<ConfigResource, Map<String, String>> rest = new HashMap<>(configs);
        rest.keySet().removeIf(owner -> owner.type() == ConfigResource.TOPIC);
        return new KafkaMetadata(source, topics, rest, nextProducerId, List.copyOf(others.values()));
    }
}
