package io.millrace.fault;

import io.millrace.testkit.Await;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.Clients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** What clients see of a broker, as lines of text by subject, so that two brokers on one directory can be compared. */
final class Inventory {
    private static final Set<ConfigSource> SET_BY_SOMEBODY = Set.of(
            ConfigSource.DYNAMIC_TOPIC_CONFIG,
            ConfigSource.DYNAMIC_BROKER_CONFIG,
            ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG,
            ConfigSource.DYNAMIC_GROUP_CONFIG);

    /** Closing a consumer waits for its last fetch, which finds no records. */
    static final int FETCH_WAIT_MS = 20;

    private Inventory() {}

    /** Records with their offsets, settings, and positions of groups. */
    static Map<String, Object> of(ClientSession session, Collection<String> topics, Collection<String> groups)
            throws Exception {
        Map<String, Object> found = new TreeMap<>();
        var described = session.admin().describeTopics(topics).allTopicNames().get();
        for (String topic : topics) {
            found.put("id of " + topic, described.get(topic).topicId());
            Set<String> settings = settings(session, ConfigResource.Type.TOPIC, topic);
            found.put("settings of " + topic, settings);
            boolean compacted = settings.stream().anyMatch(setting -> setting.startsWith("cleanup.policy=compact"));
            for (int number :
                    IntStream.range(0, described.get(topic).partitions().size()).toArray()) {
                TopicPartition partition = new TopicPartition(topic, number);
                for (String isolation : List.of("read_committed", "read_uncommitted")) {
                    List<String> records = records(session, partition, isolation);
                    found.put(partition + " " + isolation, compacted ? latest(records) : records);
                }
            }
        }
        for (String group : groups) {
            found.put("positions of " + group, positions(session, group));
            found.put("settings of " + group, settings(session, ConfigResource.Type.GROUP, group));
        }
        found.put("settings of the broker", settings(session, ConfigResource.Type.BROKER, "1"));
        return found;
    }

    /** The last record of each key: what stays, however far compaction has come, with the line about the end. */
    private static List<String> latest(List<String> records) {
        Map<String, String> byKey = new TreeMap<>();
        records.forEach(record -> byKey.put(record.replaceFirst("^\\d+ (.*?)=.*", "$1"), record));
        return List.copyOf(byKey.values());
    }

    /** The producers that any partition remembers. */
    static Set<Long> producerIds(ClientSession session, Collection<String> topics) throws Exception {
        List<TopicPartition> partitions = session.admin().describeTopics(topics).allTopicNames().get().values().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition -> new TopicPartition(topic.name(), partition.partition())))
                .toList();
        return session.admin().describeProducers(partitions).all().get().values().stream()
                .flatMap(producers -> producers.activeProducers().stream())
                .map(ProducerState::producerId)
                .collect(Collectors.toSet());
    }

    private static Set<String> settings(ClientSession session, ConfigResource.Type type, String name) throws Exception {
        ConfigResource resource = new ConfigResource(type, name);
        Config config =
                session.admin().describeConfigs(List.of(resource)).all().get().get(resource);
        return config.entries().stream()
                .filter(entry -> SET_BY_SOMEBODY.contains(entry.source()))
                .map(Inventory::line)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String line(ConfigEntry entry) {
        return entry.name() + "=" + entry.value() + " (" + entry.source() + ")";
    }

    private static Set<String> positions(ClientSession session, String group) throws Exception {
        return session.admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().entrySet().stream()
                .map(position -> position.getKey() + " " + position.getValue())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Everything between the beginning and the end that this isolation level has. */
    static List<String> records(ClientSession session, TopicPartition partition, String isolation) {
        List<String> records = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = Clients.consumer(
                session.bootstrap(), Map.of("isolation.level", isolation, "fetch.max.wait.ms", FETCH_WAIT_MS))) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            Await.until(partition + " is read to its end " + end, ClientSession.PATIENCE, () -> {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> records.add("%s %s=%s at %s in epoch %s"
                                .formatted(
                                        record.offset(),
                                        record.key(),
                                        record.value(),
                                        record.timestamp(),
                                        record.leaderEpoch().orElse(-1))));
                return consumer.position(partition) >= end;
            });
            records.add("end " + end);
        }
        return records;
    }
}
