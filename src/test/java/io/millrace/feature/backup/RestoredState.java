package io.millrace.feature.backup;

import static io.millrace.feature.backup.Workload.PARTITIONS;
import static io.millrace.feature.backup.Workload.TOPICS;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.model.state.Message;
import io.millrace.model.state.PartitionModel.Status;
import io.millrace.model.state.Reading;
import io.millrace.model.state.TopicModel;
import io.millrace.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** What a broker has that was started from a backup of {@link Workload}s, and the checks that it is the state of one instant. */
final class RestoredState {
    private final List<Workload> clients;
    private final Map<String, List<Message>> records = new HashMap<>();
    private final Map<TopicPartition, Long> starts = new HashMap<>();
    private final Map<TopicPartition, Long> ends = new HashMap<>();
    private final Map<String, Map<Integer, Long>> offsets = new HashMap<>();

    /** Ends the open transactions, as restarted producers do, and reads everything. */
    RestoredState(Connection connection, List<Workload> clients) throws ExecutionException, InterruptedException {
        this.clients = clients;
        for (Workload client :
                clients.stream().filter(Workload::isTransactional).toList()) {
            try (var producer = connection.producer(Map.of("transactional.id", client.name()))) {
                producer.initTransactions();
            }
        }
        try (Admin admin = connection.admin()) {
            for (Workload client : clients) {
                Map<Integer, Long> committed = offsets.computeIfAbsent(client.name(), name -> new HashMap<>());
                admin.listConsumerGroupOffsets(client.name(), new ListConsumerGroupOffsetsOptions().requireStable(true))
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .forEach((partition, offset) -> committed.put(partition.partition(), offset.offset()));
            }
        }
        List<TopicPartition> partitions = TOPICS.stream()
                .flatMap(topic -> IntStream.range(0, PARTITIONS).mapToObj(index -> new TopicPartition(topic, index)))
                .toList();
        try (var consumer = connection.consumer(Map.of())) {
            ends.putAll(consumer.endOffsets(partitions));
        }
        try (KafkaConsumer<String, String> consumer = connection.consumer(Map.of(
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "fetch.max.wait.ms",
                20,
                "max.poll.records",
                100_000))) {
            consumer.assign(partitions);
            TOPICS.forEach(topic -> records.put(topic, new ArrayList<>()));
            Await.until("no transaction is open, and all records are read", () -> {
                consumer.poll(Duration.ofMillis(50))
                        .forEach(record -> read(record.topic()).add(Message.of(record)));
                return partitions.stream()
                        .allMatch(partition -> consumer.position(partition) >= ends.getOrDefault(partition, 0L));
            });
            starts.putAll(consumer.beginningOffsets(partitions));
        }
    }

    private List<Message> read(String topic) {
        return records.getOrDefault(topic, List.of());
    }

    /**
     * Checks the state.
     *
     * @param atLeast the steps that each client had completed before the backup began
     * @param configs those of each topic
     */
    void check(List<Integer> atLeast, Map<String, Map<String, String>> configs) {
        Set<Message> events = new HashSet<>(read(TOPICS.get(0)));
        List<Map<Message, Status>> written = TOPICS.stream()
                .<Map<Message, Status>>map(topic -> new HashMap<>())
                .toList();
        for (Workload client : clients) {
            List<Workload.Step> steps = List.copyOf(client.steps());
            int last = IntStream.range(0, steps.size())
                    .filter(index -> events.contains(steps.get(index).records().get(0)))
                    .max()
                    .orElse(-1);
            int included = Math.max(last + 1, atLeast.get(clients.indexOf(client)));
            Map<Integer, Long> before = new HashMap<>();
            Map<Integer, Long> after = new HashMap<>();
            boolean whole = true;
            for (Workload.Step step : steps.subList(0, included)) {
                for (int topic = 0; topic < TOPICS.size(); topic++) {
                    Message message = step.records().get(topic);
                    // Without a transaction, the instant can be inside the last step, but leaves no hole.
                    boolean interrupted = !client.isTransactional()
                            && included > atLeast.get(clients.indexOf(client))
                            && step.equals(steps.get(last))
                            && topic > 0
                            && !isBelowEnd(TOPICS.get(topic), message);
                    whole &= !interrupted;
                    if (whole) {
                        written.get(topic).put(message, step.committed() ? Status.COMMITTED : Status.ABORTED);
                    }
                }
                if (step.committed()) {
                    before = Map.copyOf(after);
                    after.put(
                            step.records().get(0).partition(),
                            step.records().get(0).offset() + 1);
                }
            }
            assertThat(offsets.get(client.name()))
                    .as("the committed offsets of %s", client.name())
                    .isIn(client.isTransactional() ? List.of(after) : whole ? List.of(before, after) : List.of(before));
        }
        for (int topic = 0; topic < TOPICS.size(); topic++) {
            checkReading(TOPICS.get(topic), configs.getOrDefault(TOPICS.get(topic), Map.of()), written.get(topic));
        }
    }

    /** A marker that the restored broker has appended can have the offset of a record that the backup lacks. */
    private boolean isBelowEnd(String topic, Message message) {
        return read(topic).contains(message)
                || read(topic).stream()
                        .anyMatch(
                                other -> other.partition() == message.partition() && other.offset() > message.offset())
                || message.offset() < starts.getOrDefault(new TopicPartition(topic, message.partition()), 0L);
    }

    private void checkReading(String topic, Map<String, String> configs, Map<Message, Status> written) {
        TopicModel model = new TopicModel();
        model.growTo(PARTITIONS);
        model.configure(configs);
        written.entrySet().stream()
                .sorted(Comparator.comparingLong(entry -> entry.getKey().offset()))
                .forEach(entry ->
                        model.partition(entry.getKey().partition()).append(entry.getKey(), 0, entry.getValue()));
        for (int index = 0; index < PARTITIONS; index++) {
            TopicPartition partition = new TopicPartition(topic, index);
            model.observeStart(index, starts.getOrDefault(partition, 0L), ends.getOrDefault(partition, 0L), 0);
        }
        Reading reading = new Reading(model, IsolationLevel.READ_COMMITTED);
        read(topic).forEach(reading::accept);
        assertThat(reading.missing()).as("the missing records of %s", topic).isEmpty();
    }
}
